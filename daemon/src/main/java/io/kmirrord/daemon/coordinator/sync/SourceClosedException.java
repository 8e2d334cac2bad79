// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

/** The connection to a mirror's source was closed while it was used: the mirror has other settings, and another connection. */
public final class SourceClosedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SourceClosedException() {
        super("the connection to the source was closed because the mirror's settings changed");
    }
}
