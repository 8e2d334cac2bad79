// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.permission.Authorizer;
import java.time.Clock;

/** Opens the destination. Stateless. */
public interface Destinations {
    /** Returns whether daemons write heartbeats while a command waits, so that waiting for one shows whether they are running. */
    default boolean hasLiveHeartbeats() {
        return false;
    }

    /**
     * Connects, checks the state topic, and reads it to its end. Blocks; the caller closes the result.
     *
     * @param create create the state topic if there is none
     * @throws io.kmirrord.cli.base.io.CliException STATE_TOPIC_MISSING, UNREACHABLE and similar errors
     */
    Destination open(StateTopicConfig config, boolean create, Clock clock);

    /**
     * Like {@link #open}, but also works if partitions of the state topic have no leader. Their content is then unknown; see
     * {@link Destination#unreadable}.
     */
    Destination openReadable(StateTopicConfig config, Clock clock);

    /**
     * Returns a client for a cluster that need not have a state topic. Connects on first use; the caller closes it.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_CLIENT_CONFIG
     */
    TopicLookup topics(StateTopicConfig config);

    /** Returns what tests the caller's permissions on a cluster. */
    Authorizer authorizer();

    /**
     * Spares a command the timeout of another cluster that is down. Blocks for about a second at most.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNREACHABLE if the cluster refuses connections
     */
    default void requireListening(StateTopicConfig config) {}

    /** Returns whether a cluster that is suspected to be down reacts within a second. */
    default boolean responds(StateTopicConfig config) {
        return true;
    }
}
