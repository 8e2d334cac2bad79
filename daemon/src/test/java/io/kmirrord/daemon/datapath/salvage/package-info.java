// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.datapath.salvage;

import org.jspecify.annotations.NullMarked;
