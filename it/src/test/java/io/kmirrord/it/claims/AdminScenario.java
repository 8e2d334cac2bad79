// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Everything that a seed with another administrator chooses. Immutable.
 *
 * @param clusters provides the layout and the defaults of both clusters; its mirrors and script are not played
 * @param topics the purpose of each topic, by its number
 */
record AdminScenario(Scenario clusters, Set<Option> options, List<Purpose> topics, List<AdminStep> script) {
    /** Lower seeds have no other administrator. */
    static final long FIRST_SEED = 1_000_000_000;

    /** Determines the configs with which a topic is created. */
    enum Purpose {
        EVENTS,
        ARCHIVE,
        TABLE,
        /** Its log expires completely within the history. */
        QUEUE;

        /** Segments are short, so that retention and compaction take effect within the history. */
        Map<String, String> configs() {
            Map<String, String> configs =
                    new HashMap<>(Map.of("segment.ms", "500", "min.cleanable.dirty.ratio", "0.01"));
            configs.putAll(
                    switch (this) {
                        case EVENTS -> Map.of();
                        case ARCHIVE -> Map.of("retention.ms", "-1");
                        case TABLE -> Map.of("cleanup.policy", "compact");
                        case QUEUE -> Map.of("retention.ms", "1000");
                    });
            return configs;
        }
    }

    /** A pure function of the seed. */
    static AdminScenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        Set<Option> options = EnumSet.noneOf(Option.class);
        for (Option option : List.of(Option.PREFIX, Option.CONSISTENT, Option.NO_DELAYS)) {
            if (random.nextInt(option.rarity) == 0) {
                options.add(option);
            }
        }
        Option.addOpenings(options, new SplittableRandom(~seed));
        List<Purpose> topics = new ArrayList<>(List.of(Purpose.EVENTS));
        while (topics.size() <= AdminStep.TOPICS) {
            topics.add(Scenario.any(
                    random, List.of(Purpose.EVENTS, Purpose.EVENTS, Purpose.ARCHIVE, Purpose.TABLE, Purpose.QUEUE)));
        }
        return new AdminScenario(
                Scenario.of(seed), Collections.unmodifiableSet(options), List.copyOf(topics), AdminStep.script(random));
    }

    /** Returns the name of the mirror on east. */
    String mirror() {
        return "seed" + clusters.seed();
    }

    /** Returns west's name of a topic. */
    String topic(int number) {
        return mirror() + ".t" + number;
    }

    @Override
    public String toString() {
        return "seed %d: %s; west %s; east %s; mirror %s; topics %s; %s"
                .formatted(
                        clusters.seed(), clusters.layout(), clusters.west(), clusters.east(), options, topics, script);
    }
}
