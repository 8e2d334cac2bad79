// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.start;

import org.jspecify.annotations.NullMarked;
