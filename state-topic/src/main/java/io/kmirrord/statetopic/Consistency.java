// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.view.JournalStart;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TransactionUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The sets and the journal's state of a mirror, as the state topic has them. Immutable; all topics have their destination names.
 *
 * @param settings those in effect: with a window while the journal is {@link Journal#ON}, and with the derived order
 * @param derivedOrder the default of {@code consistent.failover.order}; empty if that is set, or the journal is {@link Journal#OFF}
 * @param topics all of the mirror, including the stopped ones
 * @param uses of those topics that transactions have used
 * @param plain the topics in which the coordinator has looked for transactions, and has found none
 */
public record Consistency(
        Journal journal,
        MirrorSettings settings,
        Optional<String> derivedOrder,
        Set<String> topics,
        Map<String, TransactionUse> uses,
        Set<String> plain) {

    /** The state of a mirror's journal. */
    public enum Journal {
        /** The mirror has {@code consistent.failover=false}. */
        OFF,
        /** No transaction has been seen, and no order applies. */
        UNNEEDED,
        /** It is needed, but its permissions are not proven yet. */
        PENDING,
        /** It records whenever a topic is running. */
        ON;

        /**
         * Returns the state for a setting and the evidence.
         *
         * @param setting {@code consistent.failover}; empty if it is unset
         * @param needed whether a transaction has been seen or an order applies
         * @param started whether the coordinator has switched it on
         */
        public static Journal of(Optional<Boolean> setting, boolean needed, boolean started) {
            return setting.map(on -> on ? ON : OFF).orElse(started ? ON : needed ? PENDING : UNNEEDED);
        }

        public boolean isWanted() {
            return this == PENDING || this == ON;
        }
    }

    /** Reads a view, on its thread; empty if the mirror does not exist or its settings are invalid. */
    public static Optional<Consistency> of(StateView view, String mirror) {
        return view.mirror(mirror)
                .flatMap(definition ->
                        MirrorSettings.usable(definition.config()).map(own -> of(view, mirror, definition, own)));
    }

    private static Consistency of(StateView view, String mirror, RecordValue.Mirror definition, MirrorSettings own) {
        Set<String> topics = Set.copyOf(view.topics(mirror).keySet());
        Map<String, TransactionUse> uses = new TreeMap<>();
        Set<String> plain = new HashSet<>();
        for (String topic : topics) {
            if (view.get(new RecordKey.TransactionUse(mirror, topic)).orElse(null) instanceof TransactionUse use
                    && use.sinceGeneration() == definition.sinceGeneration()) {
                if (use.inSet()) {
                    uses.put(topic, use);
                } else {
                    plain.add(topic);
                }
            }
        }
        boolean declared = !own.order().equals(OrderSetting.NONE);
        Optional<String> derived = declared || isOff(definition.config())
                ? Optional.empty()
                : new OrderAdvice(mirror, own, topics).suggestedOrder();
        Map<String, String> config = new HashMap<>(config(view, mirror, definition));
        derived.ifPresent(order -> config.put(OrderSetting.KEY, order));
        // A derived order can have more names than the setting accepts.
        Optional<MirrorSettings> ordered = MirrorSettings.usable(config);
        derived = derived.filter(_ -> ordered.isPresent());
        return new Consistency(
                Journal.of(
                        setting(definition.config()),
                        declared || derived.isPresent() || !uses.isEmpty(),
                        isStarted(view, mirror, definition)),
                ordered.or(() -> MirrorSettings.usable(config(view, mirror, definition)))
                        .orElseThrow(),
                derived,
                topics,
                Map.copyOf(uses),
                Set.copyOf(plain));
    }

    /** Returns whether a mirror's journal is {@link Journal#ON}, without a scan of its topics. Reads a view, on its thread. */
    public static boolean isOn(StateView view, String mirror) {
        return view.mirror(mirror)
                .flatMap(definition -> setting(config(view, mirror, definition)))
                .orElse(false);
    }

    /** Returns whether a mirror's settings accept torn transactions in advance. */
    public static boolean isOff(Map<String, String> config) {
        return setting(config).equals(Optional.of(false));
    }

    /** Returns a mirror's settings, with {@code consistent.failover=true} if the coordinator has switched the journal on. */
    public static Map<String, String> config(StateView view, String mirror, RecordValue.Mirror definition) {
        if (setting(definition.config()).isPresent() || !isStarted(view, mirror, definition)) {
            return definition.config();
        }
        Map<String, String> config = new HashMap<>(definition.config());
        config.put(MirrorSettings.CONSISTENT, "true");
        return config;
    }

    private static Optional<Boolean> setting(Map<String, String> config) {
        return Optional.ofNullable(config.get(MirrorSettings.CONSISTENT))
                .filter(value -> !value.isBlank())
                .map(value -> Boolean.parseBoolean(value.trim()));
    }

    /** Returns whether the coordinator has switched the journal on, whatever the settings say now. */
    public static boolean isStarted(StateView view, String mirror, RecordValue.Mirror definition) {
        return view.get(new RecordKey.JournalStart(mirror)).orElse(null) instanceof JournalStart start
                && start.sinceGeneration() == definition.sinceGeneration();
    }

    /** Returns whether a transaction has been seen or an order applies. */
    public boolean isNeeded() {
        return !uses.isEmpty() || !settings.order().equals(OrderSetting.NONE);
    }

    /** Returns the topics in which a transactional batch has been seen, sorted. */
    public SortedSet<String> transactional() {
        return uses.entrySet().stream()
                .filter(use -> use.getValue().written())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the sets that transactions and any order form, each sorted, by their first topic. Other topics are in none. */
    public List<List<String>> sets() {
        List<Collection<String>> links = new ArrayList<>(transactionSets());
        try {
            for (List<List<String>> stages : new TopicOrder(settings.order()).stages(topics)) {
                links.add(stages.stream().flatMap(List::stream).toList());
            }
        } catch (BadPatternException _) {
            // Any topic may be meant. The search for a recovery point reports the pattern.
            links.add(topics);
        }
        return merged(links);
    }

    /** As {@link #sets}, but without the derived order, which must never keep a topic closed. */
    public List<List<String>> requiredSets() {
        return derivedOrder.isPresent() ? transactionSets() : sets();
    }

    /** As {@link #sets}, but without any order. */
    public List<List<String>> transactionSets() {
        return merged(uses.entrySet().stream()
                .map(use -> List.of(use.getKey(), use.getValue().linkedTo()))
                .toList());
    }

    /** Joins the groups that share a name, and keeps only the mirror's topics: one that it has forgotten still connects others. */
    public List<List<String>> merged(Collection<? extends Collection<String>> groups) {
        Map<String, Set<String>> sets = new HashMap<>();
        for (Collection<String> group : groups) {
            Set<String> joined = new HashSet<>();
            for (String name : group) {
                Set<String> own = sets.computeIfAbsent(name, _ -> new HashSet<>(Set.of(name)));
                if (!joined.contains(name)) {
                    Set<String> larger = own.size() > joined.size() ? own : joined;
                    Set<String> smaller = own.size() > joined.size() ? joined : own;
                    smaller.forEach(member -> sets.put(member, larger));
                    larger.addAll(smaller);
                    joined = larger;
                }
            }
        }
        Set<String> listed = new HashSet<>();
        List<List<String>> all = new ArrayList<>();
        sets.forEach((name, set) -> {
            if (topics.contains(name) && !listed.contains(name)) {
                listed.addAll(set);
                all.add(set.stream().filter(topics::contains).sorted().toList());
            }
        });
        return all.stream().sorted(Comparator.comparing(List::getFirst)).toList();
    }
}
