// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

/** A recording cannot continue, because it would lack or misstate something. The next one starts at the source's current position. */
final class Discontinuity extends RuntimeException {
    private static final long serialVersionUID = 1;

    Discontinuity(String reason) {
        super(reason);
    }
}
