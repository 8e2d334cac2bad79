// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Computes the mirrors through which a cluster received its topics, from its own state topic. Each cluster records the lineage that its
 * sources report, so that a cycle of any length is detected where it would close (KIP-1279 section 17). Pure.
 */
final class Upstream {
    /** No real chain has that many clusters. Without a limit, the chain of an existing cycle would grow indefinitely. */
    static final int MAX_HOPS = 16;

    private static final Set<StateName> PREPARED = EnumSet.of(
            StateName.MIRRORING,
            StateName.EPOCH_FENCING,
            StateName.ULE_RECOVERY,
            StateName.PAUSING,
            StateName.PAUSED,
            StateName.STOPPING);

    private Upstream() {}

    /**
     * Returns the upstream hops of topics, the cluster's own mirror first. Topics that originate on the cluster are omitted. So are those
     * whose mirror was never prepared, so that a mirror that is rejected for closing a cycle does not affect the others.
     *
     * @param view of that cluster's state topic
     * @param asking id of the requesting cluster, at which a chain ends, so that no chain loops
     * @param topics by name, with the id that they must have
     */
    static Map<String, List<Hop>> of(StateView view, String asking, Map<String, UUID> topics) {
        Map<UUID, Set<String>> prepared = prepared(view);
        Map<String, List<Hop>> found = new HashMap<>();
        topics.forEach((topic, id) -> chains(view, topic, id).stream()
                .filter(chain -> prepared.getOrDefault(id, Set.of())
                        .contains(chain.get(0).mirror()))
                // One, unless two commands raced.
                .max(Comparator.comparingInt(List::size))
                .ifPresent(chain -> found.put(topic, upTo(chain, asking))));
        return found;
    }

    private static List<Hop> upTo(List<Hop> chain, String clusterId) {
        int hops = ring(chain, clusterId).size();
        return hops == 0 ? chain : chain.subList(0, hops);
    }

    /** Returns the mirrors that have a partition with records from the source, by topic. */
    private static Map<UUID, Set<String>> prepared(StateView view) {
        Map<UUID, Set<String>> prepared = new HashMap<>();
        for (PartitionId id : view.partitions()) {
            Optional<Recorded> recorded = view.partition(id);
            if (recorded.isPresent() && isPrepared(recorded.get())) {
                prepared.computeIfAbsent(id.topicId(), name -> new HashSet<>()).add(id.mirror());
            }
        }
        return prepared;
    }

    private static boolean isPrepared(Recorded recorded) {
        StateName state = recorded.state() == StateName.FAILED ? recorded.resume() : recorded.state();
        return PREPARED.contains(state);
    }

    /** A chain for each mirror of the cluster that should mirror or pause a topic. */
    static List<List<Hop>> chains(StateView view, String topic, UUID id) {
        List<List<Hop>> chains = new ArrayList<>();
        view.mirrors().forEach(mirror -> {
            Optional<String> source = view.mirror(mirror).map(RecordValue.Mirror::sourceClusterId);
            DesiredTopic desired = view.desiredTopic(mirror, topic).orElse(null);
            if (source.isPresent()
                    && desired != null
                    && desired.state() != Desired.STOPPED
                    && id.equals(desired.topicId())) {
                List<Hop> chain = new ArrayList<>();
                chain.add(new Hop(mirror, source.get()));
                if (view.get(new RecordKey.Lineage(mirror, topic)).orElse(null) instanceof RecordValue.Lineage above) {
                    chain.addAll(above.hops());
                }
                chains.add(List.copyOf(chain.subList(0, Math.min(MAX_HOPS, chain.size()))));
            }
        });
        return chains;
    }

    /** Returns the mirrors from the first hop to the one that replicates from a cluster; empty if none does. */
    static List<String> ring(List<Hop> chain, String clusterId) {
        List<String> mirrors = new ArrayList<>();
        for (Hop hop : chain) {
            mirrors.add(hop.mirror());
            if (hop.sourceClusterId().equals(clusterId)) {
                return Collections.unmodifiableList(mirrors);
            }
        }
        return List.of();
    }
}
