// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The other brokers of the source, which become replicas through Kafka's own replication. */
record Follower(Testbed testbed) implements Copier {
    static final String NAME = "Kafka follower";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void start(Topic topic) {
        testbed.sourceTopics()
                .move(
                        topic,
                        testbed.source().brokers().stream().map(KafkaNode::id).toList());
    }

    @Override
    public double copied(Topic topic) {
        return (double) testbed.sourceTopics().bytes(topic.name(), testbed.followers())
                / testbed.followers().size()
                / topic.bytes();
    }

    @Override
    public void remove(Topic topic) {
        testbed.sourceTopics().move(topic, List.of(Testbed.LEADER));
        Topics.await(
                "the replica is removed", () -> testbed.sourceTopics().bytes(topic.name(), testbed.followers()) == 0);
    }

    @Override
    public Map<String, Long> processes() {
        Map<String, Long> pids = new HashMap<>();
        for (KafkaNode broker : testbed.source().brokers()) {
            int replica = broker.id() - Testbed.LEADER;
            pids.put(replica == 0 ? SOURCE : Copier.numbered(DESTINATION, replica), broker.pid());
        }
        return pids;
    }
}
