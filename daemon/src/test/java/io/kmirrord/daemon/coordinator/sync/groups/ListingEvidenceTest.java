// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.settings.GroupSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListingEvidenceTest {
    private final Brokers brokers = new Brokers();
    private final ListingEvidence evidence = new ListingEvidence();

    /** A cluster with 50 offsets partitions that authorizes groups by prefix. */
    private static final class Brokers implements ListingEvidence.Requests {
        final Map<Integer, Integer> leaders = new HashMap<>();
        List<String> prefixes = List.of("");
        boolean clusterAllowed;

        @Nullable
        RuntimeException topicFailure;

        Runnable duringList = () -> {};
        int slowProbes;
        int probed;
        int described;

        Brokers() {
            IntStream.range(0, 50).forEach(partition -> leaders.put(partition, 1));
        }

        @Override
        public Map<Integer, Integer> leaders() {
            described++;
            if (topicFailure != null) {
                throw Calls.failure("describing topics", topicFailure);
            }
            return Map.copyOf(leaders);
        }

        @Override
        public GroupOffsets probe(Set<String> groups) {
            probed += groups.size();
            boolean slow = slowProbes-- > 0;
            Map<String, String> failed = new HashMap<>();
            Set<String> denied = new HashSet<>();
            for (String group : groups) {
                if (prefixes.stream().noneMatch(group::startsWith)) {
                    denied.add(group);
                    failed.put(group, "denied");
                } else if (slow || leaders.getOrDefault(Utils.abs(group.hashCode()) % 50, -1) < 0) {
                    failed.put(group, "timed out");
                }
            }
            return new GroupOffsets(Map.of(), failed, denied);
        }

        @Override
        public int probes() {
            return 50;
        }

        @Override
        public boolean describesCluster() {
            return clusterAllowed;
        }

        @Override
        public GroupList list() {
            duringList.run();
            return new GroupList(Map.of("app-1", GroupList.Kind.EMPTY), List.of(), List.of());
        }
    }

    private static GroupScope scope(List<String> includes, List<String> excludes) {
        return new GroupScope(new GroupSettings(includes, excludes, 1_000, true));
    }

    private GroupList list(String... includes) {
        return evidence.list(brokers, scope(List.of(includes), List.of()));
    }

    @Test
    void aPrincipalWithSomeGroupsIsCompleteOnlyForThose() {
        brokers.prefixes = List.of("app-", "billing");
        assertThat(list(".*").hidden()).containsExactly(".*");
        assertThat(list(".*").groups()).containsOnlyKeys("app-1");
        assertThat(list("app-.*", "billing", "audit", "ap.*").hidden()).containsExactly("audit", "ap.*");
        assertThat(list("app-.*", "billing").isComplete()).isTrue();
    }

    @Test
    void describeOnTheClusterSufficesOnlyIfLeadersAreKnown() {
        brokers.prefixes = List.of();
        brokers.clusterAllowed = true;
        assertThat(list(".*").isComplete()).isTrue();
        brokers.topicFailure = new TopicAuthorizationException("denied");
        assertThat(list(".*").hidden()).containsExactly(".*");
        brokers.topicFailure = null;
        assertThat(list(".*").isComplete()).isTrue();
    }

    @Test
    void aLeaderlessPartitionIsNamed() {
        brokers.leaders.put(7, -1);
        assertThat(list(".*").problems()).containsExactly("partitions [7] of __consumer_offsets have no leader");
    }

    @Test
    void probesFindEveryLeaderlessPartitionOfATopicThatCannotBeDescribed() {
        brokers.topicFailure = new TopicAuthorizationException("denied");
        brokers.prefixes = List.of("app-");
        assertThat(list("app-.*").isComplete()).isTrue();
        for (int partition = 0; partition < 50; partition++) {
            brokers.leaders.put(partition, -1);
            assertThat(list("app-.*").problems()).as("partition %d", partition).hasSize(1);
            brokers.leaders.put(partition, 1);
        }
        assertThat(brokers.described).isEqualTo(1);
    }

    @Test
    void leadersThatKeepMovingMakeTheListingIncomplete() {
        brokers.duringList = () -> brokers.leaders.merge(3, 1, Integer::sum);
        assertThat(list(".*").isComplete()).isFalse();
        brokers.duringList = () -> {};
        assertThat(list(".*").isComplete()).isTrue();
    }

    @Test
    void oneElectionDuringTheListingIsNoProblem() {
        brokers.duringList = () -> brokers.leaders.put(3, 2);
        assertThat(list(".*").isComplete()).isTrue();
    }

    @Test
    void aFirstProbeThatTimesOutIsNoProblem() {
        brokers.slowProbes = 1;
        assertThat(list(".*").isComplete()).isTrue();
        brokers.slowProbes = 2;
        assertThat(list(".*").isComplete()).isFalse();
    }

    @Test
    void aClusterThatNeverHadGroupsIsNotProbed() {
        brokers.topicFailure = new UnknownTopicOrPartitionException("unknown");
        assertThat(list(".*").isComplete()).isTrue();
        assertThat(brokers.probed).isZero();
    }

    @Test
    void excludedEntriesNeedNoPermission() {
        assertThat(scope(List.of(".*"), List.of(".*")).entries()).isEmpty();
        assertThat(scope(List.of("a", "b-.*"), List.of("a.*", "b-.*")).entries())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "app-.*,app-",
        "apps?-.*,app",
        "a+b,a",
        "com\\.acme\\..*,com.acme.",
        "a-.*|b-.*,''",
        "(?i)a.*,''",
        "a\\d+,a"
    })
    void thePrefixOfAPatternIsCommonToAllMatches(String pattern, String prefix) {
        assertThat(scope(List.of(pattern), List.of()).entries())
                .containsExactly(new GroupScope.Entry(pattern, prefix, false));
    }
}
