// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The comparison of each partition with its twin. */
final class Twins {
    private Twins() {}

    /** Fails with every partition whose observation differs from that of its twin. */
    static void assertAgree(String subject, Map<TopicPartition, ?> observed) {
        List<String> differences = new ArrayList<>();
        observed.forEach((partition, actual) -> {
            Object expected = requireNonNull(observed.get(Kind.twinOf(partition)));
            if (!expected.equals(actual)) {
                differences.add(partition + ": " + describe(actual, expected));
            }
        });
        Collections.sort(differences);
        assertThat(differences).as(subject).isEmpty();
    }

    /** Also checks the observation itself, because the twin's broker has the agent too. */
    static <T> void assertAll(String subject, Map<TopicPartition, T> observed, T expected) {
        assertAgree(subject, observed);
        assertThat(observed.values()).as(subject).hasSameElementsAs(List.of(expected));
    }

    static <T> Map<TopicPartition, T> each(Collection<TopicPartition> partitions, Function<TopicPartition, T> value) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, value));
    }

    private static String describe(Object actual, Object expected) {
        if (actual instanceof List<?> left && expected instanceof List<?> right) {
            int index = Arrays.mismatch(left.toArray(), right.toArray());
            return "from index %d %s, but its twin %s"
                    .formatted(
                            index,
                            left.stream().skip(index).limit(5).toList(),
                            right.stream().skip(index).limit(5).toList());
        }
        return actual + ", but its twin " + expected;
    }
}
