// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;

/** Ends the evaluation of one item, which is then unknown. */
final class MissingEvidenceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ReadinessItem item;

    MissingEvidenceException(Risk risk) {
        this(ReadinessItem.of(risk));
    }

    MissingEvidenceException(ReadinessItem item) {
        super(item.risk().text());
        this.item = item;
    }

    ReadinessItem item() {
        return item;
    }
}
