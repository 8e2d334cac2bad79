// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.rpo;

import org.jspecify.annotations.NullMarked;
