// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** One set of topics and groups, and the mirror that replicates them in the current direction. Not thread-safe. */
final class Flow implements AutoCloseable {
    private final String name;
    private final Set<Option> options;
    private final History history;
    private final Ledger ledger = new Ledger();
    private final Applications applications;
    private final Optional<LimitedTopic> limited;
    private Observer source;
    private Observer destination;
    private Operator operator;
    private final Set<String> transactional = new HashSet<>();
    private boolean mirrored = true;
    private boolean failedOver;
    private boolean recordingMayBeYounger;

    /** The name is that of the mirror on east; with a dash, it starts the names of all topics and groups. */
    Flow(String name, Set<Option> options, Testbed testbed, History history) {
        this.name = name;
        this.options = options;
        this.history = history;
        this.source = observer("west", testbed.west(), "");
        this.destination = observer("east", testbed.east(), has(Option.PREFIX) ? Option.TOPIC_PREFIX : "");
        this.operator = new Operator(testbed.namedClusters(), destination.name(), name, history);
        Map<String, String> topicConfigs = has(Option.OWN_RETENTION) ? Map.of("retention.ms", "-1") : Map.of();
        this.applications = new Applications(source, name + "-", topicConfigs, ledger);
        this.limited =
                has(Option.RPO_TIME) || has(Option.RPO_ZERO) ? Optional.of(new LimitedTopic(this)) : Optional.empty();
    }

    private Observer observer(String cluster, Site site, String topicPrefix) {
        return new Observer(
                cluster,
                site.cluster().bootstrapServers(),
                site.offsets().admin(),
                topicPrefix,
                topic -> topic.startsWith(name + "-") && !ledger.isDeleted(topic));
    }

    String name() {
        return name;
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    Ledger ledger() {
        return ledger;
    }

    Applications applications() {
        return applications;
    }

    Optional<LimitedTopic> limited() {
        return limited;
    }

    Writers writers() {
        return applications.writers();
    }

    Observer source() {
        return source;
    }

    Observer destination() {
        return destination;
    }

    Operator operator() {
        return operator;
    }

    Checker checker() {
        return new Checker(this);
    }

    /** Returns false after a stop that no reverse mirror followed, and after a switchover that did not complete. */
    boolean isMirrored() {
        return mirrored;
    }

    /** Returns whether the recording for a consistent failover can have started after a transaction. */
    boolean recordingMayBeYounger() {
        return recordingMayBeYounger;
    }

    void recordingMayStart() {
        recordingMayBeYounger = true;
    }

    void stopped() {
        mirrored = false;
    }

    void failedOver() {
        stopped();
        failedOver = true;
    }

    boolean isFailedOver() {
        return failedOver;
    }

    void writeInTransaction(TopicPartition partition) {
        transactional.add(partition.topic());
        writers().writeInTransaction(partition);
    }

    boolean hasTransactions(String topic) {
        return transactional.contains(topic);
    }

    boolean isReversed() {
        return destination.name().equals("west");
    }

    /** Exchanges source and destination. The former source must have a mirror of the first topic, whatever its name. */
    void reverse() {
        Observer former = source;
        source = destination;
        destination = former;
        String topic = destination.local(applications.first().topic());
        List<String> mirrors =
                Operator.elements(operator.of(destination.name(), name)
                                .report("describe")
                                .path("mirrors"))
                        .stream()
                        .filter(mirror -> Operator.elements(mirror.path("topics")).stream()
                                .anyMatch(one -> replicates(one, topic)))
                        .map(mirror -> mirror.path("mirror").asText())
                        .toList();
        if (mirrors.size() != 1) {
            throw new AssertionError("On " + destination.name() + ", the mirrors of " + topic + " are " + mirrors);
        }
        operator = operator.of(destination.name(), mirrors.get(0));
        mirrored = true;
    }

    static boolean replicates(JsonNode described, String topic) {
        return described.path("topic").asText().equals(topic)
                && !described.path("desired").asText().equals("STOPPED");
    }

    void note(String event) {
        history.add(name + ": " + event);
    }

    void violation(String description) {
        history.violation(name + ": " + description);
    }

    @Override
    public void close() {
        applications.close();
    }
}
