// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Printable;
import java.util.List;

/**
 * The result of a daemon's last rehearsal of the requests that a failover needs. Immutable. Component names are those of the JSON.
 *
 * @param requestIds of the recent readiness requests that the daemon had read when the rehearsal started
 */
public record Rehearsal(List<String> requestIds, List<Fault> faults) {

    public static final Rehearsal NONE = new Rehearsal(List.of(), List.of());

    /**
     * A step that failed.
     *
     * @param reason the name of a {@code RehearsalReason}, possibly of a later release
     * @param scope the only affected mirror; empty if all are affected
     * @param text a clause that names the broker, controller, permission or directory
     * @param lasting whether it has outlasted restarts and elections, which makes it a finding
     */
    public record Fault(String reason, String scope, String text, boolean lasting) {
        public Fault {
            text = Printable.line(text);
        }
    }

    public Rehearsal {
        requestIds = List.copyOf(requestIds);
        faults = List.copyOf(faults);
    }

    /** Returns the faults that affect a mirror. */
    public List<Fault> of(String mirror) {
        return faults.stream()
                .filter(fault -> fault.scope().isEmpty() || fault.scope().equals(mirror))
                .toList();
    }
}
