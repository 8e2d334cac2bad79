// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.datapath.partition;

import org.jspecify.annotations.NullMarked;
