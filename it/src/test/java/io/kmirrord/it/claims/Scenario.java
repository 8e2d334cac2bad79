// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Everything that a seed chooses. Immutable.
 *
 * @param west the defaults of the cluster that is the source first
 * @param mirrors the options of each mirror from west to east
 */
record Scenario(long seed, Layout layout, Defaults west, Defaults east, List<Set<Option>> mirrors, List<Step> script) {
    private static final long FOREVER = -1;
    private static final long WEEK_MS = Duration.ofDays(7).toMillis();
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    /** The configs that the topics of a cluster inherit. */
    record Defaults(long retentionMs, String timestampType) {
        Map<String, String> brokerConfigs() {
            return Map.of("log.retention.ms", Long.toString(retentionMs), "log.message.timestamp.type", timestampType);
        }
    }

    /** A pure function of the seed. */
    static Scenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Layout layout = any(random, List.of(Layout.ONE_TO_THREE, Layout.THREE_TO_ONE, Layout.ONE_TO_TIERED));
        Defaults west = new Defaults(any(random, List.of(FOREVER, FOREVER, WEEK_MS)), "CreateTime");
        Defaults east = new Defaults(
                any(random, List.of(FOREVER, WEEK_MS, DAY_MS)),
                any(random, List.of("CreateTime", "CreateTime", "LogAppendTime")));
        // A generator of its own keeps the other choices of the pinned seeds.
        SplittableRandom limits = new SplittableRandom(~seed);
        SplittableRandom openings = new SplittableRandom(~seed).split();
        List<Set<Option>> mirrors = new ArrayList<>();
        for (int left = any(random, List.of(1, 1, 2, 2, 3)); left > 0; left--) {
            Set<Option> options = options(random, limits, layout);
            Option.addOpenings(options, openings);
            mirrors.add(Collections.unmodifiableSet(options));
        }
        if (layout == Layout.ONE_TO_TIERED && mirrors.stream().noneMatch(options -> options.contains(Option.TIERED))) {
            layout = Layout.ONE_TO_ONE;
        }
        return new Scenario(seed, layout, west, east, List.copyOf(mirrors), Step.script(random));
    }

    private static Set<Option> options(SplittableRandom random, SplittableRandom limits, Layout layout) {
        Set<Option> options = EnumSet.noneOf(Option.class);
        for (Option option : Option.values()) {
            boolean isLimit = option == Option.RPO_TIME || option == Option.RPO_ZERO;
            if (!Option.OPENINGS.contains(option) && (isLimit ? limits : random).nextInt(option.rarity) == 0) {
                options.add(option);
            }
        }
        if (options.contains(Option.RPO_ZERO)) {
            options.remove(Option.RPO_TIME);
        }
        if (layout != Layout.ONE_TO_TIERED) {
            options.remove(Option.TIERED);
        }
        if (options.contains(Option.FROM_TIME)) {
            options.add(Option.OLD_RECORDS);
            options.remove(Option.FROM_LATEST);
        }
        // --from is rejected for compacted topics.
        if (options.contains(Option.FROM_TIME) || options.contains(Option.FROM_LATEST)) {
            options.remove(Option.COMPACTED);
        }
        return options;
    }

    static <T> T any(SplittableRandom random, List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    static boolean keepsOldRecords(long retentionMs) {
        return retentionMs == FOREVER || retentionMs > Option.OLD_AGE.toMillis();
    }

    /** Returns the clusters and mirrors, without the script. */
    String setting() {
        return "seed %d: %s; west %s; east %s; mirrors %s".formatted(seed, layout, west, east, mirrors);
    }
}
