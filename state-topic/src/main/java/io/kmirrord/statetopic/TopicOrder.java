// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.settings.OrderSetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Assigns topics to the stages of an {@link OrderSetting}. Immutable. */
public final class TopicOrder {
    public static final TopicOrder NONE = new TopicOrder(OrderSetting.NONE);

    private record Stage(Set<String> entries, TopicPatterns patterns) {
        static Stage of(List<String> entries) {
            return new Stage(
                    Set.copyOf(entries),
                    TopicPatterns.parse(entries.stream()
                            .filter(entry -> !entry.equals(OrderSetting.REST))
                            .toList()));
        }
    }

    private final List<List<Stage>> orders;

    /** @throws BadPatternException naming the first invalid pattern */
    public TopicOrder(OrderSetting setting) {
        orders = setting.orders().stream()
                .map(order -> order.stream().map(Stage::of).toList())
                .toList();
    }

    /** Returns, for each order that has these topics in two or more stages, the topics of those stages. */
    public List<List<List<String>>> stages(Collection<String> topics) {
        List<List<List<String>>> all = new ArrayList<>();
        for (List<Stage> order : orders) {
            Map<Integer, List<String>> stages = new TreeMap<>();
            for (String topic : new TreeSet<>(topics)) {
                stage(order, topic)
                        .ifPresent(stage -> stages.computeIfAbsent(stage, key -> new ArrayList<>())
                                .add(topic));
            }
            if (stages.size() > 1) {
                all.add(List.copyOf(stages.values()));
            }
        }
        return all;
    }

    /** A name takes precedence over the patterns, and those over the rest. */
    private static OptionalInt stage(List<Stage> order, String topic) {
        List<Predicate<Stage>> rules = List.of(
                stage -> stage.entries().contains(topic),
                stage -> stage.patterns().matches(topic),
                stage -> stage.entries().contains(OrderSetting.REST));
        return rules.stream()
                .flatMapToInt(rule -> IntStream.range(0, order.size()).filter(at -> rule.test(order.get(at))))
                .findFirst();
    }

    /** Returns the names and patterns that match none of the topics. */
    public List<String> unmatchedBy(Collection<String> topics) {
        return orders.stream()
                .flatMap(List::stream)
                .flatMap(stage -> stage.patterns().unmatchedBy(topics).stream())
                .distinct()
                .toList();
    }

    /** Returns those of {@code all} topics that precede a selected topic and are not selected themselves, sorted. */
    public Set<String> omittedBefore(Set<String> selected, Collection<String> all) {
        Set<String> omitted = new TreeSet<>();
        for (List<List<String>> order : stages(all)) {
            List<String> earlier = new ArrayList<>();
            for (List<String> stage : order) {
                if (stage.stream().anyMatch(selected::contains)) {
                    omitted.addAll(earlier);
                }
                earlier.addAll(stage);
            }
        }
        omitted.removeAll(selected);
        return omitted;
    }
}
