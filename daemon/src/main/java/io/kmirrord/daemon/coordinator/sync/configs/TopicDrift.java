// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs.Effect;
import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs.Harm;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.ConfigDrift.Removal;
import java.util.ArrayList;
import java.util.List;

/** Judges the configs of one mirror topic, and decides which removals of records are remembered. Immutable; pure. */
record TopicDrift(TopicConfigs here, ExpectedConfigs expected, ConfigSettings settings) {
    /** A declaration counts immediately, also while no sync can run. */
    List<Harm> harms() {
        return expected.without(key -> ExpectedConfigs.isDeclared(key, here, settings))
                .harms(here);
    }

    /** Returns the removals that are in effect, and the earlier ones that the operator has not accepted. */
    List<Removal> removals(List<Removal> before, long nowMs) {
        List<Removal> removals = new ArrayList<>();
        for (Harm harm : harms()) {
            if (harm.effect() != Effect.BREAKS_CLIENTS) {
                removals.add(new Removal(harm.key(), harm.value(), harm.effect() == Effect.COMPACTS, 0));
            }
        }
        for (Removal old : before) {
            boolean renewed =
                    removals.stream().anyMatch(one -> one.key().equals(old.key()) && one.compacts() == old.compacts());
            if (!renewed && !isAccepted(old) && !isOvertaken(old, nowMs)) {
                removals.add(old.endedMs() > 0 ? old : new Removal(old.key(), old.value(), old.compacts(), nowMs));
            }
        }
        return removals;
    }

    /** The value or a lower one is in effect, and by now that is declared or the source has it too. */
    private boolean isAccepted(Removal removal) {
        String key = removal.key();
        String value = here.effective(key);
        boolean lower = value != null && ConfigValues.amount(value).compareTo(ConfigValues.amount(removal.value())) < 0;
        return (lower || ConfigValues.same(removal.value(), value))
                && (ExpectedConfigs.isDeclared(key, here, settings)
                        || ConfigValues.same(value, expected.values().get(key)));
    }

    /** The source may also remove the records that a short lag removed early, once its own lag has elapsed. */
    private boolean isOvertaken(Removal removal, long nowMs) {
        String lag = expected.values().get(removal.key());
        return isOfLag(removal)
                && removal.endedMs() > 0
                && lag != null
                && nowMs - removal.endedMs() > ConfigValues.amount(lag).longValue();
    }

    /** Returns whether the source compacts the topic too, only later. */
    static boolean isOfLag(Removal removal) {
        return removal.compacts() && !removal.key().equals(ConfigValues.CLEANUP);
    }

    /** Returns whether a verification that started after the repair found every record of its partition. */
    static boolean disproves(VerifyPass pass, Removal removal) {
        return removal.endedMs() > 0
                && pass.sinceMs() >= removal.endedMs()
                && pass.isEqual()
                && (removal.compacts() ? !isOfLag(removal) || pass.excused() == 0 : pass.sourceOnly() == 0);
    }
}
