// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.check;

import org.jspecify.annotations.NullMarked;
