// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.upstream;

import java.util.List;

/** Kafka's tests of the hooked classes and their callers. The tests of one area share a JVM. */
enum Area {
    /** Each of these starts a cluster inside the JVM. */
    CLUSTERS("""
            kafka.api.TransactionsTest#testBasicTransactions
            kafka.api.TransactionsTest#testFencingOnCommit
            kafka.server.DeleteRecordsRequestTest
            kafka.server.DescribeLogDirsRequestTest
            kafka.server.metadata.BrokerMetadataPublisherTest
            unit.kafka.server.AllocateProducerIdsRequestTest
            """),
    /** The two tests that resize the fetcher pool are left out: on two cores, their fetchers starve the test of a lock. */
    REPLICAS("""
            kafka.cluster.PartitionTest
            kafka.server.AbstractFetcherManagerTest#testAddAndRemovePartition
            kafka.server.AbstractFetcherManagerTest#testDeadThreadCountMetric
            kafka.server.AbstractFetcherManagerTest#testMaybeUpdateTopicIds
            kafka.server.AbstractFetcherManagerTest#testMetricFailedPartitionCount
            kafka.server.AbstractFetcherManagerTest#testMetricsClassName
            kafka.server.ReplicaAlterLogDirsThreadTest
            kafka.server.ReplicaFetcherThreadTest
            kafka.server.ReplicaManagerTest
            """),
    REQUESTS("""
            kafka.coordinator.transaction.TransactionCoordinatorTest
            kafka.server.KafkaApisTest
            org.apache.kafka.controller.QuorumControllerTest
            org.apache.kafka.coordinator.group.GroupCoordinatorServiceTest
            """),
    LOGS("""
            kafka.log.LogCleanerTest
            kafka.log.LogLoaderTest
            kafka.log.UnifiedLogTest
            org.apache.kafka.server.log.remote.storage.RemoteLogManagerTest
            org.apache.kafka.storage.internals.log.LogCleanerManagerTest
            org.apache.kafka.storage.internals.log.LogSegmentTest
            org.apache.kafka.storage.internals.log.ProducerStateManagerTest
            org.apache.kafka.storage.internals.log.TransactionIndexTest
            org.apache.kafka.storage.internals.log.UnifiedLogTest
            """),
    /** {@link #LOGS} skips this test, because it abandons a thread that can register its own gauges during the next test. */
    COPY_QUOTA(SuiteMain.ISOLATED);

    private final String tests;

    Area(String tests) {
        this.tests = tests;
    }

    List<String> tests() {
        return tests.lines().toList();
    }
}
