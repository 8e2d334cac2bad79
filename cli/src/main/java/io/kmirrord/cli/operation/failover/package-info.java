// SPDX-License-Identifier: Apache-2.0
/** Changes the desired state of started topics: failover, promotion, stop, pause, resume and recover. */
@NullMarked
package io.kmirrord.cli.operation.failover;

import org.jspecify.annotations.NullMarked;
