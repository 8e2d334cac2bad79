// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.base.plan;

import org.jspecify.annotations.NullMarked;
