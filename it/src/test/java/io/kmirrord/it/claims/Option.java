// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** A property that a seed can give to a mirror or to its topics. */
enum Option {
    /** The first records of the initial topics are {@link #OLD_AGE} old. */
    OLD_RECORDS(2, Map.of()),
    /** The topics set {@code retention.ms=-1} instead of inheriting the brokers' default. */
    OWN_RETENTION(4, Map.of()),
    /** The second topic is compacted. */
    COMPACTED(4, Map.of()),
    PREFIX(5, Map.of("topic.prefix", Option.TOPIC_PREFIX)),
    /** The operator has chosen a destination that does not retain old records. */
    OVERRIDES(3, Map.of("topic.config.retention.ms", "86400000", "topic.config.max.message.bytes", "2000000")),
    FROM_LATEST(8, Map.of()),
    /** The start skips the old records. */
    FROM_TIME(8, Map.of()),
    /** Only old records leave the local disk, so that a truncation of new ones stays possible. */
    TIERED(2, Map.of("topic.config.remote.storage.enable", "true", "topic.config.local.retention.ms", "43200000")),
    CONSISTENT(4, Map.of("consistent.failover", "true", "consistent.failover.window.ms", "20000")),
    /** Actions that take up to a day by default happen within the round. */
    NO_DELAYS(
            2,
            Map.of(
                    "groups.sync.interval.ms",
                    "1000",
                    "configs.sync.interval.ms",
                    "1000",
                    "source.shrink.delay.ms",
                    "0")),
    /** The mirror has a {@link LimitedTopic} with a limit of 5 s. */
    RPO_TIME(4, Map.of()),
    RPO_ZERO(4, Map.of()),
    /** No stop appends a mark. */
    UNMARKED(4, Map.of("unmarked.topics", ".*")),
    /** State logs get a mark too, because a gap needs one. */
    OFFSET_GAP(3, Map.of("failover.offset.gap", "100000", "unmarked.state.logs", "false")),
    /** The second topic depends on the first. Needs {@link #CONSISTENT}. */
    ORDERED(2, Map.of("consistent.failover.order", ".*(-|t)0>.*(-|t)1(-compacted)?"));

    /** These decide how partitions open. A generator of their own keeps the other choices of the pinned seeds. */
    static final List<Option> OPENINGS = List.of(UNMARKED, OFFSET_GAP, ORDERED);

    static final String TOPIC_PREFIX = "west.";

    /** Above Kafka's default retention, and above its {@code segment.ms}, so that old records get a segment of their own. */
    static final Duration OLD_AGE = Duration.ofDays(30);

    /** One mirror in this many has the option. */
    final int rarity;

    @SuppressWarnings("ImmutableEnumChecker") // from Map.of
    final Map<String, String> settings;

    Option(int rarity, Map<String, String> settings) {
        this.rarity = rarity;
        this.settings = settings;
    }

    /** Adds some of the {@link #OPENINGS} that fit a mirror's options. */
    static void addOpenings(Set<Option> options, SplittableRandom random) {
        OPENINGS.stream().filter(option -> random.nextInt(option.rarity) == 0).forEach(options::add);
        if (options.contains(UNMARKED)) {
            options.remove(OFFSET_GAP);
        }
        if (!options.contains(CONSISTENT)) {
            options.remove(ORDERED);
        }
    }
}
