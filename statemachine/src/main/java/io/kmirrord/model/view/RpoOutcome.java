// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A daemon's response to a request about RPO limits, and its stored form in the details of an outcome. Reading skips malformed entries,
 * such as those of a shortened outcome, so they prove nothing. Immutable.
 */
public sealed interface RpoOutcome {
    /** Returns the stored form. */
    Map<String, String> details();

    /** The response to a {@link DaemonRequest.RpoProbe}: the principals as which the source's brokers know the daemon. */
    record Probed(Set<String> principals) implements RpoOutcome {
        public Probed {
            principals = Set.copyOf(principals);
        }

        public static Probed of(Map<String, String> details) {
            return new Probed(details.keySet());
        }

        @Override
        public Map<String, String> details() {
            return asKeys(principals);
        }
    }

    /** The response to a {@link DaemonRequest.RpoRequest} with topics: those that a leader on the node still rejects writes to. */
    record Applied(Set<String> closedTopics) implements RpoOutcome {
        public Applied {
            closedTopics = Set.copyOf(closedTopics);
        }

        public static Applied of(Map<String, String> details) {
            return new Applied(details.keySet());
        }

        @Override
        public Map<String, String> details() {
            return asKeys(closedTopics);
        }
    }

    /** A source topic, with the stored form of its limit. */
    record Limited(UUID id, String name, String limit) {}

    /** The response to a {@link DaemonRequest.RpoRequest} without topics: the mirror's limits, and the highest attempt of all limits. */
    record Listed(long highestAttempt, List<Limited> topics) implements RpoOutcome {
        private static final String ATTEMPT = "attempt";

        public Listed {
            topics = List.copyOf(topics);
        }

        /**
         * Skips nothing, because a missing entry would mean that its topic has no limit.
         *
         * @throws IllegalArgumentException if the response is malformed or was shortened
         */
        public static Listed of(Map<String, String> details) {
            Map<String, String> limits = new HashMap<>(details);
            long attempt = Long.parseLong(String.valueOf(limits.remove(ATTEMPT)));
            List<Limited> topics = new ArrayList<>();
            limits.forEach((limit, listed) -> {
                for (String one : listed.split(",", -1)) {
                    String[] fields = one.split("=", -1);
                    if (fields.length != 2 || !Names.isTopic(fields[1])) {
                        throw new IllegalArgumentException("'" + one + "' is not of the form <topic id>=<name>");
                    }
                    topics.add(new Limited(UUID.fromString(fields[0]), fields[1], limit));
                }
            });
            return new Listed(attempt, topics);
        }

        @Override
        public Map<String, String> details() {
            Map<String, String> details = new HashMap<>(Map.of(ATTEMPT, Long.toString(highestAttempt)));
            topics.forEach(
                    one -> details.merge(one.limit(), one.id() + "=" + one.name(), (some, more) -> some + "," + more));
            return details;
        }
    }

    /** A partition under the limit of one attempt. */
    record Partition(String topic, int number, long attempt) {}

    /** The response to a {@link DaemonRequest.RpoCheck} of an attempt: the partitions that meet its limit. */
    record Checked(List<Partition> meeting, Set<String> transactionalTopics) implements RpoOutcome {
        /** Not a valid topic name. */
        private static final String TRANSACTIONAL = "with transactions";

        public Checked {
            meeting = List.copyOf(meeting);
            transactionalTopics = Set.copyOf(transactionalTopics);
        }

        /** Reads the response to the check of an attempt, which the stored form does not repeat. */
        public static Checked of(Map<String, String> details, long attempt) {
            Map<String, String> numbers = new HashMap<>(details);
            String transactional = numbers.remove(TRANSACTIONAL);
            return new Checked(
                    numbers.entrySet().stream()
                            .flatMap(one -> read(one.getKey(), attempt, one.getValue()))
                            .toList(),
                    transactional == null ? Set.of() : new HashSet<>(List.of(transactional.split(",", -1))));
        }

        @Override
        public Map<String, String> details() {
            Map<String, String> details = new HashMap<>();
            meeting.forEach(one -> append(details, one.topic(), one));
            if (!transactionalTopics.isEmpty()) {
                details.put(TRANSACTIONAL, String.join(",", new TreeSet<>(transactionalTopics)));
            }
            return details;
        }
    }

    /** The response to {@link DaemonRequest.RpoCheck#UNRELEASED}: the partitions that cannot have released their limit automatically. */
    record Unreleased(List<Partition> partitions) implements RpoOutcome {
        public Unreleased {
            partitions = List.copyOf(partitions);
        }

        public static Unreleased of(Map<String, String> details) {
            return new Unreleased(details.entrySet().stream()
                    .filter(one -> one.getKey().matches("[^@]+@[0-9]{1,18}"))
                    .flatMap(one -> {
                        String[] key = one.getKey().split("@", 2);
                        return read(key[0], Long.parseLong(key[1]), one.getValue());
                    })
                    .toList());
        }

        @Override
        public Map<String, String> details() {
            Map<String, String> details = new HashMap<>();
            partitions.forEach(one -> append(details, one.topic() + "@" + one.attempt(), one));
            return details;
        }
    }

    private static Map<String, String> asKeys(Set<String> names) {
        return names.stream().collect(Collectors.toMap(name -> name, name -> ""));
    }

    private static void append(Map<String, String> details, String key, Partition partition) {
        details.merge(key, Integer.toString(partition.number()), (some, more) -> some + "," + more);
    }

    private static Stream<Partition> read(String topic, long attempt, String numbers) {
        return Stream.of(numbers.split(",", -1))
                .filter(number -> number.matches("[0-9]{1,9}"))
                .map(number -> new Partition(topic, Integer.parseInt(number), attempt));
    }
}
