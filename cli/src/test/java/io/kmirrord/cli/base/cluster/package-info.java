// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.base.cluster;

import org.jspecify.annotations.NullMarked;
