// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

/** The bridge operations that replication uses. */
public enum Operation {
    BEGIN,
    APPEND,
    SET_LOG_START
}
