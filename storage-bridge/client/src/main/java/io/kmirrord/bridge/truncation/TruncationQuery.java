// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.truncation;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A query for the {@link Obstacle} to a truncation, sent to a broker's listener as a topic name in DescribeConfigs, which an Admin client
 * can send. The name is invalid for Kafka, so a broker without the bridge rejects it. Immutable.
 *
 * @param epoch for {@link Scope#PREPARE}, the leader epoch of the first batch to truncate; otherwise -1
 */
public record TruncationQuery(Scope scope, Truncation truncation, int epoch) {
    /** The name of the config in the response, whose value is {@link Obstacle#toText}. */
    public static final String RESULT = "obstacle";

    /** The most queries in one request. */
    public static final int MAX_PER_REQUEST = 500;

    private static final String PREFIX = "kmirrord/truncation/";
    private static final Pattern NAME = Pattern.compile(
            PREFIX
                    + "(PARTITION|REPLICA|PREPARE)/(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})/(\\d{1,10})/(\\d{1,19})/(-1|\\d{1,10})");

    /** The replicas that the broker checks. */
    public enum Scope {
        /** Every replica. Requires DESCRIBE on the cluster. */
        PARTITION,
        /** Its own replica. Requires CLUSTER_ACTION. */
        REPLICA,
        /** As {@link #REPLICA}, and it suspends that replica's compaction until the truncation. */
        PREPARE
    }

    public String toName() {

        return PREFIX + scope + "/" + truncation.topicId() + "/" + truncation.partition() + "/" + truncation.offset()
                + "/" + epoch;
    }

    /** Returns the query in a resource name, or null if the name is not a valid query. */
    public static @Nullable TruncationQuery parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return null;
        }
        long partition = Long.parseLong(parts.group(3));
        long offset = Long.parseUnsignedLong(parts.group(4));
        long epoch = Long.parseLong(parts.group(5));
        if (partition > Integer.MAX_VALUE || offset < 0 || epoch > Integer.MAX_VALUE) {
            return null;
        }
        Truncation truncation = new Truncation(UUID.fromString(parts.group(2)), (int) partition, offset);
        return new TruncationQuery(Scope.valueOf(parts.group(1)), truncation, (int) epoch);
    }
}
