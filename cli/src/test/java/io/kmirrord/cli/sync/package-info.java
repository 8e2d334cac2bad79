// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.sync;

import org.jspecify.annotations.NullMarked;
