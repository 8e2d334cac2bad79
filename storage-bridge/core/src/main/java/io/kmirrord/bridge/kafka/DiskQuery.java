// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A leader's request for room in a follower's log directory, sent as a topic name in DescribeConfigs. The name is invalid for Kafka, so a
 * broker without the bridge rejects it. The response has one config: the granted bytes, or the reason for the rejection. Immutable.
 *
 * @param unfetchedBytes appended under earlier grants, and not yet fetched by the follower
 * @param neededBytes of the next append
 */
public record DiskQuery(int leader, Uuid directory, long unfetchedBytes, long neededBytes) {
    private static final String PREFIX = "kmirrord/disk/";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,10})/([\\w-]{22})/(\\d{1,15})/(\\d{1,10})");

    public String toName() {
        return PREFIX + leader + "/" + directory + "/" + unfetchedBytes + "/" + neededBytes;
    }

    /** Returns the query in a resource name, or null if the name is not a valid query. */
    static @Nullable DiskQuery parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches() || Long.parseLong(parts.group(1)) > Integer.MAX_VALUE) {
            return null;
        }
        return new DiskQuery(
                Integer.parseInt(parts.group(1)),
                Uuid.fromString(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)));
    }
}
