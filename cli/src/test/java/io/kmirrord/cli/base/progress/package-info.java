// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.base.progress;

import org.jspecify.annotations.NullMarked;
