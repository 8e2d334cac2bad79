// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Plays the scenario of one seed on mirrors of its own, and removes them afterwards. Not thread-safe. */
final class Round implements AutoCloseable {
    private static final int GROUPS = 3;

    /** After these, the coordinator may be unable to continue its recording. */
    private static final Set<Step.Action> INTERRUPTIONS = Set.of(
            Step.Action.NETWORK_FAULT,
            Step.Action.KILL_DAEMON,
            Step.Action.KILL_BROKER,
            Step.Action.ROLLING_RESTART,
            Step.Action.RESTORE);

    private final Scenario scenario;
    private final Testbed testbed;
    private final Faults faults;
    private final History history;
    private final List<Flow> flows = new ArrayList<>();
    private final List<RoundTrip> roundTrips = new ArrayList<>();
    private final List<Restore> restores = new ArrayList<>();

    Round(Scenario scenario, Testbed testbed, History history) {
        this.scenario = scenario;
        this.testbed = testbed;
        this.faults = new Faults(testbed);
        this.history = history;
    }

    void play() {
        history.add(scenario.setting());
        testbed.configure(scenario);
        for (Set<Option> options : scenario.mirrors()) {
            Flow flow = new Flow(prefix() + (char) ('a' + flows.size()), options, testbed, history);
            flows.add(flow);
            flow.limited().ifPresent(LimitedTopic::create);
            new FirstStart(flow, testbed).run();
            flow.limited().ifPresent(LimitedTopic::requireOpen);
        }
        for (Step step : scenario.script()) {
            history.add(step.toString());
            if (INTERRUPTIONS.contains(step.action())) {
                flows.forEach(Flow::recordingMayStart);
            }
            perform(step, step.mirrorAmong(flows));
            flows.stream()
                    .filter(Flow::isMirrored)
                    .forEach(flow -> flow.limited().ifPresent(LimitedTopic::write));
        }
        flows.forEach(Conservation::check);
        remove();
    }

    private String prefix() {
        return "seed" + scenario.seed() + "-";
    }

    private void perform(Step step, Flow flow) {
        Applications applications = flow.applications();
        TopicPartition partition = step.among(applications.partitions());
        switch (step.action()) {
            case BURST -> flow.writers().burst(partition, 1 + step.choice() / 3);
            case SLOW_PRODUCER -> flow.writers().slowProducer(partition);
            case OPEN_TRANSACTION -> writeInTransaction(flow, partition);
            case END_TRANSACTION -> flow.writers().endTransaction(step.choice() % 3 != 0);
            case COMMIT_OFFSETS -> applications.commitOffset(step.choice() % GROUPS, partition);
            case NEW_TOPIC -> applications.newTopic(1 + step.choice() % 2);
            case AUTO_CREATED_TOPIC -> applications.autoCreatedTopic(flow.destination());
            case NEW_PARTITION -> applications.newPartition(partition.topic());
            case DELETE_TOPIC -> applications.deleteTopic();
            case DELETE_GROUP -> deleteGroup(flow, step.choice() % GROUPS, partition);
            case QUOTA -> faults.quota();
            case NETWORK_FAULT -> faults.network(step);
            case KILL_DAEMON -> faults.killDaemon(step);
            case KILL_BROKER -> faults.killBroker(step);
            case ROLLING_RESTART -> faults.rollingRestart(step);
            case REPAIR -> faults.repair();
            case PAUSE -> pause(flow, partition);
            case RESUME -> flow.operator().run("resume", "--timeout", "15s");
            case DESCRIBE -> flow.checker().health();
            case PLAN -> flow.checker().plannedLoss();
            case VERIFY -> flow.checker().equality();
            case CLEAN_UP -> cleanUp(step.choice() % 2 == 0);
            case RESTORE -> restore(step, flow);
            case FOLLOW_ADVICE -> restores.forEach(Restore::followAdvice);
            case USABLE -> usable();
            case PROMOTE -> move(Moves::promote);
            case SWITCHOVER -> switchAway(Moves::switchover);
            case KILLED_SWITCHOVER -> switchAway(moves -> moves.killedSwitchover(step.among(Moves.KILL_POINTS)));
            case SWITCH_BACK -> switchBack();
            case FAILOVER -> move(Moves::failover);
            case FAILBACK -> move(Moves::failback);
        }
    }

    private static void writeInTransaction(Flow flow, TopicPartition partition) {
        // Without the setting, the first transaction starts the recording.
        if (!flow.recordingMayBeYounger()
                && !(flow.has(Option.CONSISTENT) && flow.checker().isRecorded(partition.topic()))) {
            flow.recordingMayStart();
        }
        flow.writeInTransaction(partition);
    }

    private static void pause(Flow flow, TopicPartition partition) {
        flow.operator().run("pause", "--topics", flow.destination().local(partition.topic()), "--timeout", "10s");
        flow.writers().burst(partition, 50);
    }

    /** A healthy mirror syncs the offset before the group is deleted. */
    private static void deleteGroup(Flow flow, int group, TopicPartition partition) {
        flow.applications().commitOffset(group, partition);
        flow.checker().health();
        flow.applications().deleteGroup(group);
    }

    private void restore(Step step, Flow flow) {
        Restore restore = new Restore(flow, faults);
        restore.run(step, flows);
        restores.add(restore);
    }

    private void cleanUp(boolean deleteMirrorTopics) {
        faults.repair();
        for (Flow flow : flows) {
            flow.operator().run("resume", "--timeout", "15s");
            flow.ledger().deletedTopics().keySet().forEach(topic -> retire(flow, topic, deleteMirrorTopics));
        }
    }

    private static void retire(Flow flow, String deleted, boolean deleteMirrorTopic) {
        Observer destination = flow.destination();
        String topic = destination.local(deleted);
        // No discovery that saw the topic on the source is running after this.
        if (!Patience.until(Patience.RECOVERY, () -> flow.operator().run("sync").exitCode() == 0)) {
            flow.violation("sync keeps failing after the deletion of " + deleted);
        }
        if (Operator.elements(flow.operator().describe().path("topics")).stream()
                .anyMatch(described -> Flow.replicates(described, topic))) {
            Consents.give(flow.operator(), "stop", "--topics", topic, "--yes", "--timeout", "3m");
        }
        if (deleteMirrorTopic
                && answer(destination.admin().listTopics().names()).contains(topic)) {
            answer(destination.admin().deleteTopics(List.of(topic)).all());
        }
    }

    /** "Healthy" means that exactly one side accepts writes, and that a new matching topic and its group offsets are mirrored. */
    private void usable() {
        List<Flow> mirrored = flows.stream().filter(Flow::isMirrored).toList();
        for (Flow flow : mirrored) {
            flow.checker().awaitRecovery();
            flow.limited().ifPresent(LimitedTopic::requireOpen);
            if (flow.checker().oneSideIsWritable()) {
                flow.applications().commitOffset(0, flow.applications().newTopic(1));
            }
            flow.applications().commitOffset(0, flow.applications().first());
        }
        mirrored.forEach(flow -> flow.checker().lastingHealth());
    }

    private void move(Consumer<Moves> move) {
        flows.forEach(flow -> move.accept(new Moves(flow, faults)));
    }

    private void switchAway(Consumer<Moves> move) {
        flows.forEach(flow -> roundTrips.add(RoundTrip.begin(flow)));
        move(move);
    }

    private void switchBack() {
        List<RoundTrip> halfway = roundTrips.stream()
                .filter(trip -> trip.flow().isMirrored() && trip.flow().isReversed())
                .toList();
        halfway.forEach(trip -> new Moves(trip.flow(), faults).switchover());
        halfway.stream().filter(trip -> !trip.flow().isReversed()).forEach(RoundTrip::check);
    }

    private void remove() {
        faults.repair();
        // A producer would auto-create its topics again.
        flows.forEach(Flow::close);
        testbed.clear(prefix(), history);
    }

    @Override
    public void close() {
        flows.forEach(Flow::close);
    }
}
