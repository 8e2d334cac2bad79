// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.bridge.wire.TopicIds;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Compares the existence, ids and partition counts of topics. Each cluster has its own replication factor. Immutable; pure.
 *
 * @param source the topics that the mirror's patterns match, and those that it has
 * @param unavailable why topics of the source cannot be used, by name
 * @param here the destination's topics of the same names
 * @param desiredStates of the mirror, by topic
 * @param elsewhere why topics are unavailable because another mirror owns them, by name
 */
public record TopicComparison(
        Map<String, Topic> source,
        Map<String, String> unavailable,
        Map<String, Topic> here,
        Map<String, Desired> desiredStates,
        Map<String, String> elsewhere,
        TopicNames topicNames) {
    public TopicComparison {
        source = Map.copyOf(source);
        unavailable = Map.copyOf(unavailable);
        here = Map.copyOf(here);
        desiredStates = Map.copyOf(desiredStates);
        elsewhere = Map.copyOf(elsewhere);
    }

    /**
     * A topic.
     *
     * @param id that it has, or should have on the destination
     */
    public record Topic(UUID id, int partitions) {
        @Override
        public String toString() {
            return partitions + (partitions == 1 ? " partition" : " partitions");
        }
    }

    /** Compares the topics that the source has or that should be mirror topics. */
    public List<Difference> differences() {
        SortedSet<String> names = new TreeSet<>(source.keySet());
        desiredStates.forEach((name, desired) -> {
            if (desired != Desired.STOPPED) {
                names.add(name);
            }
        });
        List<Difference> found = new ArrayList<>();
        for (String name : names) {
            compare(found, name, source.get(name), here.get(name));
        }
        return found;
    }

    private void compare(List<Difference> found, String name, @Nullable Topic there, @Nullable Topic own) {
        Desired desired = desiredStates.get(name);
        boolean mirrored = desired != null && desired != Desired.STOPPED;
        if (there == null || own == null) {
            if (there != null || own != null) {
                found.add(Difference.of(
                        Subject.TOPICS,
                        name,
                        text(there),
                        text(own),
                        there == null ? gone(name) : lacking(name, desired),
                        desired == Desired.STOPPED));
            }
            return;
        }
        if (!mirrored) {
            if (desired == null) {
                found.add(differs(name, there.toString(), own.toString(), local(name)));
            }
        } else if (!there.id().equals(own.id())) {
            found.add(
                    differs(
                            name,
                            "topic id " + TopicIds.toText(there.id()),
                            "topic id " + TopicIds.toText(own.id()),
                            "a different topic with the same name; stop it if it was started. If the destination topic was never written to, start it with --replace-empty; otherwise, if the records of one of the two are not needed, delete that one and start the topic again"));
        } else if (there.partitions() != own.partitions()) {
            found.add(differs(
                    name,
                    there.toString(),
                    own.toString(),
                    there.partitions() > own.partitions()
                            ? "the next topic discovery adds them on the destination"
                            : "partitions cannot be removed: add them on the source, or recreate the destination topic if"
                                    + " its records are not needed"));
        }
    }

    private static @Nullable String text(@Nullable Topic topic) {
        return topic == null ? null : topic.toString();
    }

    private static Difference differs(String name, String there, String own, String note) {
        return Difference.of(Subject.TOPICS, name, there, own, note, false);
    }

    private String gone(String name) {
        String why = unavailable.get(name);
        return why == null
                ? "the topic was deleted on the source, or is hidden from the mirror, and the destination topic is kept; "
                        + Permission.ifHidden(name, topicNames)
                : "cannot be used on the source: " + why;
    }

    private String lacking(String name, @Nullable Desired desired) {
        if (desired == Desired.STOPPED) {
            return "the mirror has stopped it";
        }
        if (desired != null) {
            return "desired state " + desired
                    + ", but not yet created or deleted on the destination; `mirrorctl describe` shows which";
        }
        return elsewhere.getOrDefault(name, "not started: `mirrorctl start` or topic discovery creates it");
    }

    private String local(String name) {
        return elsewhere.getOrDefault(
                name,
                "a destination topic with this name that is not part of the mirror; `mirrorctl start` reports"
                        + " whether it can be mirrored");
    }
}
