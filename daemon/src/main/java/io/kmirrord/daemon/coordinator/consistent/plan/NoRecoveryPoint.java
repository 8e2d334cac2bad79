// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.model.view.RecoveryCause;

/** A consistent recovery point cannot be established. The message tells the operator why. */
public final class NoRecoveryPoint extends Exception {
    private static final long serialVersionUID = 1;

    private final RecoveryCause kind;
    private final boolean longerTailsMayHelp;

    public NoRecoveryPoint(RecoveryCause kind, String reason) {
        this(kind, reason, false);
    }

    NoRecoveryPoint(RecoveryCause kind, String reason, boolean longerTailsMayHelp) {
        super(reason, null, false, false);
        this.kind = kind;
        this.longerTailsMayHelp = longerTailsMayHelp;
    }

    /** Returns whether another attempt with tails that start earlier can succeed. */
    public boolean longerTailsMayHelp() {
        return longerTailsMayHelp;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    public RecoveryCause kind() {
        return kind;
    }
}
