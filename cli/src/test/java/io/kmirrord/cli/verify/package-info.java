// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.verify;

import org.jspecify.annotations.NullMarked;
