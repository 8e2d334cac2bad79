// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs.Harm;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.MirrorSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the configs of mirror topics by every broker that has a replica. {@link DriftWatch} reads only one broker, so it adds the last
 * result of this check. Thread-safe; blocks.
 */
public final class ReplicaDrift {
    /** Brokers also disagree while they replay a change. */
    private static final long REPLAY_MS = 1_000;

    private final MirrorState state;
    private final Map<String, Dissent> known = new ConcurrentHashMap<>();

    /**
     * The configs of a topic that only some brokers apply.
     *
     * @param harms those that cost records or break clients
     * @param brokers the brokers that apply one of the harms
     * @param leftovers whether the sync can remove any
     */
    public record Dissent(long generation, List<Harm> harms, Set<Integer> brokers, boolean leftovers) {}

    /**
     * The result of a check.
     *
     * @param unread the topics of which a running replica's broker did not respond
     */
    public record Result(Map<String, Dissent> dissents, Set<String> unread) {}

    public ReplicaDrift(MirrorState state) {
        this.state = state;
    }

    /**
     * Checks all topics, and remembers the result.
     *
     * @param replicas reads topics from all of their brokers; may throw
     * @param watched a topic's configs as the periodic watch reads them; the harms that they share with all replicas are its findings
     */
    public Result check(
            Function<Set<String>, Map<String, ReplicaViews>> replicas,
            Function<String, Optional<TopicConfigs>> watched) {
        Result first = read(facts().topics().keySet(), replicas, watched);
        Result result = first;
        if (!first.dissents().isEmpty()) {
            Calls.pause(Duration.ofMillis(REPLAY_MS));
            result = read(first.dissents().keySet(), replicas, watched);
            result.unread().addAll(first.unread());
        }
        Result last = result;
        known.keySet()
                .removeIf(topic ->
                        !last.dissents().containsKey(topic) && !last.unread().contains(topic));
        known.putAll(result.dissents());
        return result;
    }

    private ConfigFacts facts() {
        return state.readOwn(view -> ConfigFacts.read(view, state.mirror())).orElse(ConfigFacts.NONE);
    }

    private Result read(
            Set<String> topics,
            Function<Set<String>, Map<String, ReplicaViews>> replicas,
            Function<String, Optional<TopicConfigs>> watched) {
        Result result = new Result(new TreeMap<>(), new TreeSet<>());
        ConfigFacts facts = facts();
        MirrorSettings settings = facts.settings();
        if (settings != null) {
            replicas.apply(topics).forEach((name, views) -> {
                ConfigFacts.Topic topic = facts.topics().get(name);
                if (!views.complete()) {
                    result.unread().add(name);
                }
                if (topic != null && topic.adoption() == null) {
                    Dissent dissent = judge(topic, views, watched.apply(name), settings.configs());
                    if (dissent.leftovers() || !dissent.harms().isEmpty()) {
                        result.dissents().put(name, dissent);
                    }
                }
            });
        }
        return result;
    }

    private static Dissent judge(
            ConfigFacts.Topic topic, ReplicaViews views, Optional<TopicConfigs> watched, ConfigSettings settings) {
        // Before the first sync, the expectation consists of a broker's defaults, and any broker can be the one with a
        // lower default.
        List<ExpectedConfigs> expectations = Stream.concat(watched.stream(), views.views().stream())
                .map(view -> expected(topic, view, settings))
                .distinct()
                .toList();
        Function<TopicConfigs, List<Harm>> harms = view -> expectations.stream()
                .flatMap(expected -> new TopicDrift(view, expected, settings).harms().stream())
                .toList();
        Predicate<Harm> everywhere =
                harm -> watched.map(harms).orElse(List.of()).contains(harm)
                        && views.views().stream().map(harms).allMatch(found -> found.contains(harm));
        List<Harm> partial = views.views().stream()
                .flatMap(view -> harms.apply(view).stream())
                .distinct()
                .filter(everywhere.negate())
                .toList();
        return new Dissent(
                topic.generation(),
                partial,
                views.where(view -> harms.apply(view).stream().anyMatch(partial::contains)),
                !removable(topic, views, settings).isEmpty());
    }

    private static ExpectedConfigs expected(ConfigFacts.Topic topic, TopicConfigs view, ConfigSettings settings) {
        return ExpectedConfigs.recorded(topic.memory(), view, settings);
    }

    /** See {@link LeftoverConfigs#removable}. */
    static Map<String, String> removable(ConfigFacts.Topic topic, ReplicaViews views, ConfigSettings settings) {
        return views.views().stream()
                .findAny()
                .map(view -> new LeftoverConfigs(
                                views,
                                expected(topic, view, settings),
                                topic.memory().set())
                        .removable())
                .orElse(Map.of());
    }

    /** Returns one broker's configs with the harmful values of the others. A config that was set on the topic since has replaced them. */
    TopicConfigs worst(String name, ConfigFacts.Topic topic, TopicConfigs view) {
        Dissent dissent = known.get(name);
        if (dissent == null || dissent.generation() != topic.generation()) {
            return view;
        }
        Map<String, String> own = new HashMap<>(view.own());
        dissent.harms().forEach(harm -> own.putIfAbsent(harm.key(), harm.value()));
        return new TopicConfigs(own, view.inherited());
    }

    /** Returns the topics in which the last check found leftovers. */
    Set<String> withLeftovers() {
        return known.entrySet().stream()
                .filter(topic -> topic.getValue().leftovers())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Forgets the values of keys that no broker applies any more. */
    void repaired(String name, Set<String> keys) {
        known.computeIfPresent(name, (same, dissent) -> {
            List<Harm> rest = new ArrayList<>(dissent.harms());
            rest.removeIf(harm -> keys.contains(harm.key()));
            return new Dissent(dissent.generation(), rest, dissent.brokers(), false);
        });
    }
}
