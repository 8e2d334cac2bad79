// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.statemachine.OffsetGaps;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rejects records that no release of kmirrord writes: any principal with WRITE on the state topic can produce them, and they must not make
 * readers fail. A component name has the same meaning in every record, so one table covers all. Immutable.
 *
 * <p>Numbers that only increase are bounded by the time at which their record was written, so the next record can always have a higher one.
 *
 * @param writtenMs wall clock of the broker that appended the record
 */
record RecordRules(long writtenMs) {
    /** The rules for records that are not in a topic. */
    static final RecordRules AT_ANY_TIME = new RecordRules(1L << 60);

    /** Exceeds any clock skew between hosts: generations start at the wall clock of the starting host. */
    private static final long CLOCKS_MS = 86_400_000;
    /** An operator cannot have made more than one revision per 10 s since 1970. */
    private static final long MS_PER_REVISION = 10_000;

    /** Far above any real value, and low enough that sums of a few do not overflow. */
    private static final long MOST_LONG = 1L << 61;

    private static final int MOST_INT = 2_000_000_000;
    private static final int MOST_PARTITIONS = 1_000_000;
    /** Each reason is a time series of the daemon. */
    private static final int MOST_REASONS = 100;

    private static final Pattern ID = Pattern.compile("[a-zA-Z0-9._-]{1,200}");
    private static final Pattern WORD = Pattern.compile("[A-Z][A-Z0-9_]{0,99}");
    /** The folder of a partition and the name of a file in it. */
    private static final Pattern SALVAGE_ID = Pattern.compile("[a-zA-Z0-9._-]{1,270}/[0-9][0-9-]{0,99}");

    private record Rule(String accepted, Predicate<Object> test) {}

    private static final Rule ANY_ID = text("1 to 200 of the characters a-z A-Z 0-9 . _ -", ID);
    private static final Rule ANY_WORD = text("an upper-case word", WORD);
    private static final Rule ANY_SALVAGE = text("<topic>-<partition>/<numbers>", SALVAGE_ID);
    private static final Rule GIVEN = new Rule("a non-empty string", value -> !((String) value).isEmpty());
    private static final Rule GENERATION = number(1, MOST_LONG);
    private static final Rule COUNT = number(0, MOST_LONG);
    private static final Rule PARTITION = number(0, MOST_PARTITIONS);
    /** Some epochs come from a source, which can report any value; a state that records them must be readable. */
    private static final Rule EPOCH = number(-1, Integer.MAX_VALUE);

    private static final Map<String, Rule> RULES = Map.ofEntries(
            Map.entry("mirror", new Rule("a mirror's name", value -> Names.isMirror((String) value))),
            Map.entry("topic", new Rule("a topic's name", value -> Names.isTopic((String) value))),
            Map.entry(
                    "linkedTo",
                    new Rule("a topic's name, or nothing", value -> value.equals("") || Names.isTopic((String) value))),
            Map.entry("operationId", ANY_ID),
            Map.entry("requestId", ANY_ID),
            Map.entry("subject", ANY_ID),
            Map.entry("salvageId", ANY_SALVAGE),
            Map.entry("salvageIds", ANY_SALVAGE),
            Map.entry("cutsFollowed", ANY_SALVAGE),
            Map.entry("resourceType", oneOf("TOPIC", "GROUP", "TRANSACTIONAL_ID", "RESTRICTED_TOPIC")),
            Map.entry("patternType", oneOf("LITERAL", "PREFIXED")),
            Map.entry("resourceName", GIVEN),
            Map.entry("group", GIVEN),
            Map.entry("ownPlaces", GIVEN),
            Map.entry("principal", GIVEN),
            Map.entry("operation", ANY_WORD),
            Map.entry("permission", ANY_WORD),
            Map.entry("generation", GENERATION),
            Map.entry("sinceGeneration", COUNT),
            Map.entry("revision", COUNT),
            Map.entry("beat", COUNT),
            Map.entry("confirmedLoss", number(0, Long.MAX_VALUE)),
            Map.entry("confirmedOffsets", number(-1, Long.MAX_VALUE)),
            Map.entry("seenEnds", number(0, Long.MAX_VALUE)),
            Map.entry("chosenStarts", COUNT),
            Map.entry("chosenStart", COUNT),
            Map.entry("heldStart", COUNT),
            Map.entry("reversedStart", COUNT),
            Map.entry("firstOffset", COUNT),
            Map.entry("offsetGap", number(-1, OffsetGaps.MAX)),
            Map.entry(
                    "smallerGaps",
                    new Rule(
                            "0 to " + OffsetGaps.MAX + " offsets by topic",
                            value -> !(value instanceof Long size) || (size >= 0 && size <= OffsetGaps.MAX))),
            Map.entry("fromMs", number(-2, MOST_LONG)),
            Map.entry("leaderEpoch", EPOCH),
            Map.entry("sourceLeaderEpoch", EPOCH),
            Map.entry("highestEpoch", EPOCH),
            Map.entry("highestSourceEpoch", EPOCH),
            Map.entry("nextEpoch", EPOCH),
            Map.entry("bytesPerSecond", number(1_000, MOST_LONG)),
            Map.entry("lme", EPOCH),
            Map.entry("lastEpoch", EPOCH),
            Map.entry("commits", number(0, Long.MAX_VALUE)),
            Map.entry("partition", PARTITION),
            Map.entry("partitions", PARTITION),
            Map.entry("nodeId", number(-1, Integer.MAX_VALUE)));

    /** The fields that are {@code @Nullable}. The annotation is not available at run time. */
    private static final Set<String> NULLABLE = Set.of(
            "ConfigOrigins.reversal",
            "Continuity.proof",
            "DrillEnd.rewind",
            "Heartbeat.allowedAddresses",
            "Mirror.sourceClusterId",
            "MirrorTopic.rewind",
            "MirrorTopic.topicId",
            "Gaps.trailing",
            "Memory.lastStop",
            "Memory.plannedCut",
            "Memory.sourceClusterId",
            "Recorded.failure",
            "Recorded.position",
            "Salvage.sourceClusterId",
            "Shrink.value",
            "Skipped.clauses",
            "Skipped.offsets",
            "TombstoneHistory.stop",
            "Verification.last",
            "Verification.running");

    private static final Rule OTHER_INT = number(-1, MOST_INT);
    private static final Rule OTHER_LONG = number(-MOST_LONG, MOST_LONG);

    /** A component of a record. */
    private record Part(String name, boolean nullable, Method accessor) {
        static Part of(RecordComponent component) {
            Method accessor = component.getAccessor();
            // Skips the access check, which inspects the stack in every call.
            accessor.setAccessible(true);
            return new Part(component.getName(), mayBeNull(component), accessor);
        }

        @Nullable
        Object of(Record whole) {
            try {
                return accessor.invoke(whole);
            } catch (IllegalAccessException | InvocationTargetException e) {
                throw new IllegalStateException("records are public and return what they hold: " + accessor, e);
            }
        }
    }

    private static final ClassValue<List<Part>> PARTS = new ClassValue<>() {
        @Override
        protected List<Part> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents()).map(Part::of).toList();
        }
    };

    static boolean mayBeNull(RecordComponent component) {
        return NULLABLE.contains(component.getDeclaringRecord().getSimpleName() + "." + component.getName());
    }

    /** @throws IllegalArgumentException naming the first invalid component and the accepted values */
    void check(Record record) {
        for (Part part : PARTS.get(record.getClass())) {
            Object value = part.of(record);
            if (value != null) {
                check(part.name(), value);
            } else if (!part.nullable()) {
                throw new IllegalArgumentException(part.name() + " is null; accepted: a value");
            }
        }
    }

    /** Checks the number that orders the values of one key. */
    void checkOrder(long order) {
        if (order > writtenMs + CLOCKS_MS) {
            throw new IllegalArgumentException(tooHigh("its place among the values of its key", order));
        }
    }

    private void check(String name, Object value) {
        switch (value) {
            case Record record -> check(record);
            case Collection<?> all -> all.forEach(one -> check(name, one));
            case Map<?, ?> map -> {
                if (name.equals("counts") && map.size() > MOST_REASONS) {
                    throw new IllegalArgumentException(
                            name + " has " + map.size() + " entries; accepted: up to " + MOST_REASONS);
                }
                map.forEach((key, content) -> {
                    check(name, key);
                    check(name, content);
                });
            }
            default -> {
                Rule rule = RULES.getOrDefault(name, other(value));
                if (rule != null && !rule.test().test(value)) {
                    throw new IllegalArgumentException(
                            name + " is '" + Printable.line(value.toString()) + "'; accepted: " + rule.accepted());
                }
                checkGrowth(name, value);
            }
        }
    }

    private void checkGrowth(String name, Object value) {
        boolean generation = value instanceof Long number
                && (name.equals("generation") || name.equals("sinceGeneration"))
                && number > writtenMs + CLOCKS_MS;
        boolean revision =
                value instanceof Integer number && name.equals("revision") && number > writtenMs / MS_PER_REVISION;
        if (generation || revision) {
            throw new IllegalArgumentException(tooHigh(name, ((Number) value).longValue()));
        }
    }

    private String tooHigh(String what, long number) {
        return what + " is " + number + ", which is too high for a record written at " + Instant.ofEpochMilli(writtenMs)
                + "; check the clock of the host that wrote it";
    }

    private static @Nullable Rule other(Object value) {
        return value instanceof Integer ? OTHER_INT : value instanceof Long ? OTHER_LONG : null;
    }

    private static Rule text(String accepted, Pattern pattern) {
        return new Rule(accepted, value -> pattern.matcher((String) value).matches());
    }

    private static Rule oneOf(String... accepted) {
        List<String> all = List.of(accepted);
        return new Rule(String.join(", ", all), all::contains);
    }

    private static Rule number(long least, long most) {
        return new Rule(least + " to " + most, value -> {
            long number = ((Number) value).longValue();
            return number >= least && number <= most;
        });
    }
}
