// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

/** Identifies a network connection. All responses on one connection come from the same broker process. Thread-safe. */
public interface BrokerConnection {
    /** Returns false once either side has closed it. A host that disappears does not close its connections. */
    boolean isOpen();
}
