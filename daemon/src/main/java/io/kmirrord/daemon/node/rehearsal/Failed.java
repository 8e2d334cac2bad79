// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rehearsal;

import io.kmirrord.model.assessment.RehearsalReason;

/**
 * A failed step of one rehearsal. Immutable.
 *
 * @param subject identifies the fault across rehearsals, whose texts can differ
 * @param mirror the only affected mirror; empty if all are affected
 */
record Failed(RehearsalReason reason, String subject, String mirror, String text) {
    Failed(RehearsalReason reason, String subject, String text) {
        this(reason, subject, "", text);
    }
}
