// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.mirror.SetSelection;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The operator's consents for the sets of topics that have no recent recovery point. Immutable.
 *
 * @param accepted the values of {@code --accept}
 * @param confirmedLoss as in {@link ScopedFailover}
 */
public record SetChoices(Set<String> accepted, long confirmedLoss) {
    public static final SetChoices NONE = new SetChoices(Set.of(), ScopedFailover.UNCONFIRMED);

    public SetChoices {
        accepted = Set.copyOf(accepted);
    }

    /** Returns the same with the consent to torn transactions. */
    public SetChoices torn() {
        Set<String> all = new HashSet<>(accepted);
        all.add(SetSelection.TORN);
        return new SetChoices(all, ScopedFailover.UNCONFIRMED);
    }

    /** Returns the same with the consent to an older recovery point. */
    public SetChoices confirming(long offsets) {
        return new SetChoices(accepted, offsets);
    }

    /** Returns the options for a printed command, each with a leading space. */
    public String options() {
        return (accepted.isEmpty() ? "" : " --accept " + Commands.word(String.join(",", new TreeSet<>(accepted))))
                + (confirmedLoss < 0 ? "" : " --confirm-loss " + confirmedLoss);
    }
}
