// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs.Harm;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.ConfigDrift.Removal;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reports about the undeclared configs of one mirror topic. Immutable; pure. */
record DriftNotes(String mirror, String topic) {
    /** Returns at most one item for each reason. */
    List<Skipped> of(List<Harm> harms, List<Removal> removals, RecordValue.ConfigSync memory) {
        List<Skipped> items = new ArrayList<>();
        for (SyncReason reason : List.of(SyncReason.RETAINS_LESS, SyncReason.BREAKS_CLIENTS)) {
            List<Harm> same =
                    harms.stream().filter(harm -> harm.reason() == reason).toList();
            if (!same.isEmpty()) {
                String text = same.stream().map(harm -> text(harm, memory)).collect(Collectors.joining(". It also "));
                items.add(Skipped.topic(topic, reason.name(), text, new Clauses(fact(same.get(0)), "")));
            }
        }
        // While a short retention is in effect, HISTORY_DELETED counts what it has deleted.
        List<Removal> shown = removals.stream()
                .filter(one -> one.compacts() || one.endedMs() > 0)
                .toList();
        if (!shown.isEmpty()) {
            items.add(
                    Skipped.topic(topic, SyncReason.RECORDS_REMOVED.name(), text(shown), new Clauses(fact(shown), "")));
        }
        return items;
    }

    private String text(Harm harm, RecordValue.ConfigSync memory) {

        String repair = "`kafka-configs.sh --alter --topic " + topic + " --add-config " + harm.repair()
                + "` on the destination";
        String cause = memory.shrinks().containsKey(harm.key())
                ? ". The source's change is delayed: revert it on the source, or apply it with "
                : ". Run ";
        return fact(harm) + cause + repair
                + ". To move the topic as it is, use --accept " + harm.reason()
                + "; topic.properties.exclude declares the difference, but stops syncing the key for every topic of the mirror";
    }

    private String text(List<Removal> removals) {
        String topics = mirror + " --topics " + topic;
        return fact(removals) + ". "
                + (removals.stream().allMatch(one -> one.endedMs() > 0) ? "Run" : "Once RETAINS_LESS has ended, run")
                + " `mirrorctl verify " + topics
                + "`, which ends this finding if no record is missing. Otherwise, while the source is"
                + " reachable and the active cluster, replicate the topic from scratch: "
                + Commands.fromScratch(mirror, topic);
    }

    private static String fact(Harm harm) {
        String effect = switch (harm.effect()) {
            case DELETES -> "deletes records that the source retains";
            case COMPACTS -> "compacts records that the source retains";
            case BREAKS_CLIENTS -> "can break clients after a failover";
        };
        return "has " + harm.key() + "=" + harm.value() + " instead of " + harm.expected()
                + " on the destination, which " + effect;
    }

    private static String fact(List<Removal> removals) {
        return "may lack records that the source has, because of "
                + removals.stream()
                        .map(one -> one.key() + "=" + one.value())
                        .distinct()
                        .collect(Collectors.joining(" and "))
                + " on the destination";
    }
}
