// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.node.monitoring.systemd;

import org.jspecify.annotations.NullMarked;
