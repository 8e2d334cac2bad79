// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.codec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One partition's report, with only the fields that tell whether a reader needs it. They are found by their position in the text that
 * {@link ProgressCodec} writes, because a JSON parser takes seconds for the reports of a thousand busy partitions. Nothing is validated
 * until {@link ProgressCodec#decode(RawReport)}. Immutable.
 *
 * @param partition equal for reports of the same partition
 */
public record RawReport(String json, String partition, long leaderEpoch, long sourceEnd, long bytesAppended) {

    private static final Pattern HEAD =
            Pattern.compile("\\{\"type\":\"Progress\",\"v\":1,\"nodeId\":-?[0-9]+,\"partitions\":\\[");
    private static final String TAIL = "]}";

    // None of these can occur inside a JSON string, where quotes are escaped.
    private static final String START = "{\"partition\":{\"mirror\":\"";
    private static final String TOPIC = "},\"topic\":\"";
    private static final String EPOCH = ",\"leaderEpoch\":";
    private static final String SOURCE_END = ",\"sourceEnd\":";
    private static final String BYTES = ",\"bytesAppended\":";

    /** A number with more digits might not fit a long. */
    private static final int MAX_DIGITS = 18;

    /** Returns the reports of a record; empty if its layout is not the one that this release writes. */
    public static Optional<List<RawReport>> split(byte[] value) {
        String record = new String(value, StandardCharsets.UTF_8);
        Matcher head = HEAD.matcher(record);
        if (!head.lookingAt() || !record.startsWith(START, head.end()) || !record.endsWith("}}" + TAIL)) {
            return Optional.empty();
        }
        List<RawReport> reports = new ArrayList<>();
        for (int start = head.end(); start >= 0; ) {
            int topic = record.indexOf(TOPIC, start);
            int epoch = after(record, EPOCH, topic);
            int sourceEnd = after(record, SOURCE_END, epoch);
            int bytes = after(record, BYTES, sourceEnd);
            if (bytes < 0) {
                return Optional.empty();
            }
            int next = record.indexOf(START, bytes);
            reports.add(new RawReport(
                    record.substring(start, next < 0 ? record.length() - TAIL.length() : next - 1),
                    record.substring(start + START.length(), topic),
                    number(record, epoch),
                    number(record, sourceEnd),
                    number(record, bytes)));
            start = next;
        }
        return Optional.of(reports);
    }

    /** Returns where the value of a field starts; -1 if there is none, or if {@code from} is -1. */
    private static int after(String record, String field, int from) {
        int at = from < 0 ? -1 : record.indexOf(field, from);
        return at < 0 ? -1 : at + field.length();
    }

    /** Returns -1, which means unknown, for anything but a natural number. */
    private static long number(String record, int start) {
        long value = 0;
        int at = start;
        for (char digit = record.charAt(at); digit >= '0' && digit <= '9'; digit = record.charAt(++at)) {
            value = 10 * value + (digit - '0');
        }
        return at > start && at - start <= MAX_DIGITS ? value : -1;
    }

    /** Returns whether both reports are of one leader epoch and have offsets, and no counter has fallen since {@code previous}. */
    public boolean continues(RawReport previous) {
        return previous.leaderEpoch >= 0
                && leaderEpoch == previous.leaderEpoch
                && previous.sourceEnd >= 0
                && sourceEnd >= previous.sourceEnd
                && previous.bytesAppended >= 0
                && bytesAppended >= previous.bytesAppended;
    }
}
