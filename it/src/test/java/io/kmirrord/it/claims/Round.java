// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Plays the script of one seed on a mirror of its own, and removes the mirror afterwards. Not thread-safe. */
final class Round implements AutoCloseable {
    /** For the daemons to recover from the faults of a round. */
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private static final int REJECTED = 3;
    private static final int PARTIAL_SUCCESS = 7;
    private static final int REOPENED = 8;

    private final MirrorFixture fixture;
    private final Faults faults;
    private final History history;
    private final String prefix;
    private final Applications applications;
    private final Operator operator;
    private final Checker checker;
    private final List<String> autoCreated = new ArrayList<>();

    /** All topics and groups of the round start with the mirror's name and a dash. */
    Round(MirrorFixture fixture, Faults faults, History history, Path clusters) {
        this.fixture = fixture;
        this.faults = faults;
        this.history = history;
        this.prefix = fixture.mirror() + "-";
        Ledger ledger = new Ledger();
        String source = fixture.source().bootstrapServers();
        this.applications = new Applications(source, faults.source(), prefix, ledger);
        this.operator = new Operator(fixture.destination(), fixture.mirror(), history, clusters);
        this.checker = new Checker(
                operator,
                ledger,
                new Observer(source, faults.source(), prefix),
                new Observer(
                        fixture.destination().bootstrapServers(),
                        fixture.destinationOffsets().admin(),
                        prefix),
                history);
    }

    void play(List<Step> script) {
        applications.newTopic(3);
        applications.newTopic(1);
        fixture.startTopics(List.of(prefix + ".*"));
        fixture.awaitMirrored(topics());
        for (Step step : script) {
            history.add(step.toString());
            perform(step);
        }
        remove();
    }

    private void perform(Step step) {
        TopicPartition partition = step.among(applications.partitions());
        switch (step.action()) {
            case BURST -> applications.burst(partition, 1 + step.choice() / 3);
            case SLOW_PRODUCER -> applications.slowProducer(partition);
            case OPEN_TRANSACTION -> applications.writeInTransaction(partition);
            case END_TRANSACTION -> applications.endTransaction(step.choice() % 3 != 0);
            case COMMIT_OFFSETS -> applications.commitOffset(step.choice() % 3, partition);
            case NEW_TOPIC -> applications.newTopic(1 + step.choice() % 2);
            case AUTO_CREATED_TOPIC ->
                autoCreated.add(
                        applications.autoCreatedTopic(fixture.destination().bootstrapServers()));
            case NEW_PARTITION -> applications.newPartition(partition.topic());
            case QUOTA -> faults.quota();
            case NETWORK_FAULT -> faults.network(step);
            case KILL_DAEMON -> faults.killDaemon(step);
            case KILL_BROKER -> faults.killBroker(step);
            case REPAIR -> faults.repair();
            case PAUSE -> pause(partition);
            case RESUME -> operator.run("resume", "--timeout", "15s");
            case DESCRIBE -> checker.health();
            case PLAN -> checker.plannedLoss();
            case VERIFY -> checker.equality();
            case PROMOTE -> promote();
            case SWITCHOVER -> switchover();
            case FAILOVER -> failover();
            case FAILBACK -> failback();
        }
    }

    private void pause(TopicPartition partition) {
        operator.run("pause", "--topics", partition.topic(), "--timeout", "10s");
        applications.burst(partition, 50);
    }

    private void promote() {
        int exitCode = operator.run("promote", "--yes", "--timeout", "30s").exitCode();
        applications.finish();
        // A promote that never succeeds would make no false claim either.
        if (exitCode != 0 && exitCode != PARTIAL_SUCCESS && autoCreated.isEmpty()) {
            Poll.until(RECOVERY, () -> Checker.saysHealthy(operator.unrecorded("describe")));
            exitCode = operator.run("promote", "--yes", "--timeout", "2m").exitCode();
            if (exitCode != 0) {
                history.violation(
                        "promote exits with " + exitCode + " although the source is idle and nothing is broken");
            }
        }
        if (exitCode == 0) {
            checker.nothingIsMissing("promote");
        }
    }

    private void failover() {
        faults.cutOffSource();
        applications.burst(applications.partitions().get(0), 25);
        checker.plannedLoss();
        faults.restartProcesses();
        Console failover = operator.run("failover", "--yes", "--timeout", "3m");
        if (failover.exitCode() != 0) {
            history.violation("failover exits with " + failover.exitCode() + " although the destination is complete");
        }
        applications.finish();
    }

    private void switchover() {
        int exitCode = operator.run("switchover", "--yes", "--timeout", "20s").exitCode();
        if (exitCode == REJECTED || exitCode == REOPENED) {
            // These writes fail unless the source is open.
            applications.finish();
            applications.burst(applications.partitions().get(0), 5);
        }
        if (exitCode != 0 && autoCreated.isEmpty()) {
            Poll.until(RECOVERY, () -> Checker.saysHealthy(operator.unrecorded("describe")));
            exitCode = operator.run("switchover", "--yes", "--timeout", "2m").exitCode();
            if (exitCode != 0) {
                history.violation("switchover exits with " + exitCode + " although nothing is broken");
            }
        }
        if (exitCode == 0) {
            if (applications.writeAfterSwitchover()) {
                history.violation("the source accepts a write after a switchover");
            }
            checker.nothingIsMissing("switchover");
            checker.sourceFollows(topics());
        }
    }

    private void failback() {
        faults.repair();
        List<String> mirrored = topics().stream()
                .filter(topic -> !autoCreated.contains(topic)
                        && !fixture.destinationOffsets().of(List.of(topic)).isEmpty())
                .toList();
        mirrored.forEach(
                topic -> Records.write(fixture.destination(), new TopicPartition(topic, 0), 3, "after the failover"));
        Map<Position, String> active = checker.destination().records(IsolationLevel.READ_UNCOMMITTED);
        Console plan = operator.run("plan failback", "-o", "json");
        String loss =
                Operator.json(plan).path("details").path("records to truncate").asText("0");
        int exitCode = operator.run(
                        "failback", "--yes", "--active", "destination", "--confirm-loss", loss, "--timeout", "2m")
                .exitCode();
        if (!checker.destination().records(IsolationLevel.READ_UNCOMMITTED).equals(active)) {
            history.violation("failback has changed the active cluster");
        }
        if (exitCode == 0) {
            checker.sourceFollows(mirrored);
        } else if (exitCode != PARTIAL_SUCCESS && autoCreated.isEmpty()) {
            history.violation("failback exits with " + exitCode + " although its plan was confirmed");
        }
    }

    private void remove() {
        faults.repair();
        for (String command : List.of("failover", "delete")) {
            history.add(Console.at(fixture.source(), command, "destination", "--yes")
                    .toString());
        }
        operator.run("failover", "--yes", "--timeout", "3m");
        if (operator.run("delete", "--yes").exitCode() != 0) {
            history.violation("the stopped mirror cannot be deleted");
        }
        for (Admin admin : List.of(faults.source(), fixture.destinationOffsets().admin())) {
            List<String> topics = answer(admin.listTopics().names()).stream()
                    .filter(topic -> topic.startsWith(prefix))
                    .toList();
            answer(admin.deleteTopics(topics).all());
        }
    }

    private List<String> topics() {
        return applications.partitions().stream()
                .map(TopicPartition::topic)
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        applications.close();
        faults.repair();
    }
}
