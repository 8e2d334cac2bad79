// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.SalvageReason;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;

/** The replay of one salvage on this host. For one use by one thread; blocks. */
final class SalvageReplay {
    /** The active cluster, and its name for the salvage's topic. */
    record Active(TargetCluster cluster, String topic) {}

    private final ReplayRun run;
    private final SelectedSalvage selected;
    private final RecordValue.Salvage salvage;
    private final Overlaps overlaps;
    private final RecoveredTopics recovered;
    private final String originCluster;
    private final Consumer<String> progress;
    private final AtomicLong replayed = new AtomicLong();
    private @Nullable ActiveLog activeLog;
    private @Nullable LostRecords found;
    private @Nullable String clusterName;
    private @Nullable String targetName;

    /** What has become of the records of a completed replay, if the target no longer has them all. */
    private @Nullable String deleted;

    SalvageReplay(
            ReplayRun run,
            SelectedSalvage selected,
            Overlaps overlaps,
            RecoveredTopics recovered,
            String originCluster,
            Consumer<String> progress) {
        this.run = run;
        this.selected = selected;
        this.salvage = selected.salvage();
        this.overlaps = overlaps;
        this.recovered = recovered;
        this.originCluster = originCluster;
        this.progress = progress;
    }

    /**
     * Returns the result, even after a failure. A completed replay does not request the active cluster.
     *
     * @param named returns the cluster with a name, to which an earlier run has replayed
     */
    ReplayReport.Row carryOut(Supplier<Active> active, Function<String, Optional<TargetCluster>> named) {
        String problem = null;
        try (ReplayReceipt receipt = new ReplayReceipt(salvage, run.dryRun())) {
            replay(receipt, active, named);
        } catch (ReplayException e) {
            problem = e.getMessage();
        } catch (CliException e) {
            problem = e.detail() + "; " + e.remedy();
        } catch (AccessDeniedException e) {
            problem = "no permission for " + e.getFile() + "; run the command as root on host " + salvage.host();
        } catch (AuthorizationException e) {
            Active on = active.get();
            problem = new ReplayDenial(run.call().destinations().authorizer(), on.cluster(), on.topic(), target(on))
                    .explain(e);
        } catch (IOException | KafkaException e) {
            problem = e + "; correct that, then repeat the command";
        }
        ReplayReport.Status done = run.dryRun() ? ReplayReport.Status.WOULD_REPLAY : ReplayReport.Status.REPLAYED;
        if (deleted != null) {
            done = ReplayReport.Status.TARGET_DELETED;
        }
        return new ReplayReport.Row(
                selected.id(),
                salvage.topic(),
                salvage.partition(),
                salvage.host(),
                problem == null ? done : ReplayReport.Status.FAILED,
                clusterName,
                targetName,
                replayed.get(),
                found == null || problem != null ? null : found.count() - replayed.get(),
                found == null ? null : found.aborted(),
                found == null ? null : found.mirrored(),
                problem == null ? deleted : problem);
    }

    /** Returns the records of the salvage, if {@link #carryOut} could read them. */
    Optional<LostRecords> found() {
        return Optional.ofNullable(found);
    }

    private void replay(ReplayReceipt receipt, Supplier<Active> active, Function<String, Optional<TargetCluster>> named)
            throws IOException {
        List<ReplayReceipt.Line> lines = receipt.lockAndRead().stream()
                .filter(line -> line.crc32c() == salvage.crc32c())
                .filter(line -> line.appliesTo(run.fromOffset()))
                .toList();
        Optional<ReplayReceipt.Line> last = lines.stream().findFirst();
        LostRange range = range(last);
        AbortedAtStop stop = last.map(ReplayReceipt.Line::stop).orElseGet(() -> abortedAtStop(active.get(), range));
        progress.accept("checking the file");
        LostRecords lost = LostRecords.of(
                selected,
                range,
                run.fromOffset().isPresent() ? LostRecords.ALL_EPOCHS : selected.testEpoch(),
                batch -> last.filter(line -> line.range().contains(batch.lastOffset(), batch.partitionLeaderEpoch()))
                        .map(line -> LostRecords.isIn(line.present(), batch.baseOffset()))
                        .orElseGet(() -> activeLog(active).has(batch)),
                stop,
                part -> progress.accept("checking the file, " + part));
        if (lost.hasMark() && selected.inferred() && lost.count() > 0) {
            throw new ReplayException(
                    "its records follow a stop on this cluster, as those of a drill do; if they are not test records, pass its ID");
        }
        found = lost;
        if (range.from() >= salvage.endOffset() && salvage.reason() == SalvageReason.FULL_COPY) {
            // The lost records of this log are replayed from an earlier salvage, which may be damaged.
            requireEarlierReplayed();
        }
        Optional<ReplayReceipt.Line> before = lines.stream()
                .filter(line -> line.toOriginal() == run.toOriginal() && line.records() == lost.count())
                .findFirst();
        if (before.isPresent() && before.get().done()) {
            examineTarget(before.get(), receipt, named);
        } else {
            RecordSet delivered = delivered(lines, stop);
            if (lost.countWithout(delivered, this::comparing) > 0) {
                requireEarlierReplayed();
                deliver(receipt, before, active.get(), lost, delivered, line(lost, range, stop));
            } else if (!run.dryRun() && (lost.count() > 0 || !lost.present().isEmpty())) {
                receipt.append(line(lost, range, stop).completed());
            }
        }
        complete(lost, range);
    }

    private LostRange range(Optional<ReplayReceipt.Line> last) {
        return last.map(line -> line.range().withAllEpochs())
                .or(() -> run.fromOffset().map(LostRange::startingAt))
                .or(selected::range)
                .orElseThrow(
                        () -> new ReplayException(
                                salvage.reason() == SalvageReason.REWIND
                                        ? "it is the rewind of a drill, so the source still has its records; if the source has lost them,"
                                                + " pass its ID with --from-offset " + salvage.fromOffset()
                                        : "it is a whole log, and the peer does not show up to which offset it was replicated;"
                                                + " pass its ID with --from-offset and the LMO, which history --details shows on the cluster that stopped mirroring"));
    }

    private void comparing(String part) {
        progress.accept("comparing with earlier replays, " + part);
    }

    /** Returns the records that are not to be delivered again, whatever has become of their target. */
    private RecordSet delivered(List<ReplayReceipt.Line> lines, AbortedAtStop stop) throws IOException {
        RecordSet delivered = new RecordSet();
        BiConsumer<Record, Integer> add = (record, epoch) -> delivered.add(epoch, record.offset());
        for (ReplayReceipt.Line line : lines) {
            if (line.done()
                    && line.toOriginal() == run.toOriginal()
                    && !line.range().equals(line.range().withAllEpochs())) {
                LostRecords part =
                        LostRecords.below(selected, line.range(), Long.MAX_VALUE, line.stop(), this::comparing);
                if (part.count() == line.records()) {
                    part.forEach(this::comparing, add);
                }
            }
        }
        if (run.fromOffset().isEmpty()) {
            for (SalvageContent other :
                    overlaps.deliveredOf(selected.id(), new SalvageFile(salvage, this::comparing))) {
                // The other salvage lacks the markers after its end, so its replay left those transactions out.
                LostRecords.below(
                                selected,
                                LostRange.startingAt(other.lostFrom()),
                                other.endOffset(),
                                stop,
                                this::comparing)
                        .forEach(this::comparing, add);
            }
        }
        return delivered;
    }

    private void requireEarlierReplayed() {
        for (String id : selected.earlier()) {
            if (!overlaps.isReplayed(id)) {
                throw new ReplayException("it overlaps " + id
                        + ", which has not been replayed; repeat the command after that" + " replay, or pass the ID "
                        + selected.id() + " if the other salvage is lost or damaged");
            }
        }
    }

    /** A run from a later offset leaves replayable records, so the salvage stays protected. */
    private void complete(LostRecords lost, LostRange range) throws IOException {
        if (run.fromOffset().isPresent()
                && selected.range()
                        .filter(whole -> Math.max(whole.from(), salvage.fromOffset()) < range.from())
                        .isPresent()) {
            overlaps.partlyReplayed(selected.id(), salvage, replayed.get());
            return;
        }
        // Records that the active cluster has now can be truncated later, and that salvage must not leave them out.
        Optional<SalvageContent> content = targetName != null && lost.present().isEmpty()
                ? Optional.of(SalvageContent.of(salvage, range.from()))
                : Optional.empty();
        overlaps.completed(
                selected.id(),
                new SalvageFile(salvage, this::comparing),
                new ReplayEntry(replayed.get(), true, lost.withheld(), "", content));
    }

    private void examineTarget(
            ReplayReceipt.Line done, ReplayReceipt receipt, Function<String, Optional<TargetCluster>> named) {
        if (done.target().isEmpty()) {
            return;
        }
        clusterName = done.cluster();
        targetName = done.target();
        deleted = named.apply(done.cluster())
                .flatMap(cluster -> loss(cluster, done.target(), done))
                .map(what -> what + " since the replay; to replay the records again, delete " + receipt.path()
                        + " and repeat the command")
                .orElse(null);
    }

    private ReplayReceipt.Line line(LostRecords lost, LostRange range, AbortedAtStop stop) {
        return new ReplayReceipt.Line(
                salvage.crc32c(),
                run.toOriginal(),
                range,
                stop,
                lost.count(),
                "",
                "",
                "",
                0,
                false,
                run.fromOffset().isPresent(),
                lost.present());
    }

    /** Returns what has removed records that a run delivered; empty if the target still has them. */
    private Optional<String> loss(TargetCluster cluster, String name, ReplayReceipt.Line line) {
        String target = name + " on " + cluster.name();
        Optional<TargetTopic> topic = cluster.topic(name);
        if (topic.isEmpty()) {
            return Optional.of(target + " has been deleted");
        }
        if (!topic.get().description().topicId().toString().equals(line.targetId())) {
            return Optional.of(target + " has been deleted and recreated");
        }
        return cluster.logStart(new TopicPartition(name, salvage.partition())) > line.targetOffset()
                ? Optional.of(target + " has deleted replayed records")
                : Optional.empty();
    }

    private String target(Active active) {
        return active.topic() + (run.toOriginal() ? "" : Scope.RECOVERED);
    }

    private Optional<TargetTopic> original(Active active) {
        return active.cluster()
                .topic(active.topic())
                .filter(topic -> topic.hasId(salvage.topicId()) && salvage.partition() < topic.partitions());
    }

    private ActiveLog activeLog(Supplier<Active> active) {
        if (activeLog == null) {
            Active on = active.get();
            TopicPartition partition = new TopicPartition(on.topic(), salvage.partition());
            activeLog = new ActiveLog(
                    original(on).isPresent()
                            ? (offset, bytes) -> on.cluster().batches(partition, offset, bytes)
                            : (_, _) -> List.of());
        }
        return activeLog;
    }

    private AbortedAtStop abortedAtStop(Active active, LostRange range) {
        return original(active)
                .map(topic -> active.cluster()
                        .abortedAt(
                                new TopicPartition(active.topic(), salvage.partition()),
                                range.from(),
                                topic.isCompacted()))
                .orElse(AbortedAtStop.UNKNOWN);
    }

    private void deliver(
            ReplayReceipt receipt,
            Optional<ReplayReceipt.Line> before,
            Active active,
            LostRecords lost,
            RecordSet delivered,
            ReplayReceipt.Line evidence)
            throws IOException {
        TargetCluster cluster = active.cluster();
        TopicPartition target = new TopicPartition(target(active), salvage.partition());
        clusterName = cluster.name();
        targetName = target.topic();
        Optional<TargetTopic> existing = usable(cluster, target, lost);
        if (before.isPresent()
                && (existing.isEmpty()
                        || loss(cluster, target.topic(), before.get()).isPresent())) {
            throw new ReplayException("a replay to " + before.get().target() + " on "
                    + before.get().cluster() + " was interrupted, and " + cluster.name()
                    + " does not have what it delivered; to send those records again, delete " + receipt.path());
        }
        if (existing.isEmpty() && run.dryRun()) {
            replayed.set(lost.countWithout(delivered, this::comparing));
            return;
        }
        if (!run.toOriginal() && !run.dryRun()) {
            recovered.restrict(cluster.config(), active.topic());
        }
        TargetTopic topic = existing.orElseGet(() -> cluster.create(TargetTopic.recovered(
                target.topic(), target.partition(), cluster.topic(active.topic()), lost.largestBytes())));
        Delivery delivery = new Delivery(salvage, cluster, target, delivered, progress);
        long end = cluster.logEnd(target);
        long earliest = topic.hasId(salvage.topicId())
                ? Math.min(
                        evidence.range().from(),
                        before.map(ReplayReceipt.Line::targetOffset).orElse(end))
                : 0;
        delivery.search(Math.max(earliest, cluster.logStart(target)), end);
        if (run.dryRun()) {
            replayed.set(lost.countWithout(delivered, this::comparing));
            return;
        }
        ReplayReceipt.Line line = evidence.to(
                cluster.name(),
                target.topic(),
                topic.description().topicId().toString(),
                before.map(ReplayReceipt.Line::targetOffset).orElse(end));
        receipt.append(line);
        delivery.send(lost, topic, originCluster, replayed);
        receipt.append(line.completed());
    }

    /** Returns the target's topic; empty if the partition has to be created. */
    private Optional<TargetTopic> usable(TargetCluster cluster, TopicPartition target, LostRecords lost) {
        if (!Names.isTopic(target.topic())) {
            throw new ReplayException("the name " + target.topic()
                    + " is longer than 249 characters; use --to-original, or export the salvage");
        }
        Optional<TargetTopic> topic = cluster.topic(target.topic());
        topic.ifPresent(one -> one.requireKeeps(
                lost.oldestMs(), lost.newestMs(), run.call().clock().millis(), run.toOriginal()));
        Optional<TargetTopic> existing = topic.filter(one -> target.partition() < one.partitions());
        if (run.toOriginal()
                && existing.filter(one -> one.hasId(salvage.topicId())).isEmpty()) {
            throw new ReplayException(target + " is missing on " + cluster.name()
                    + ", or its topic was recreated; replay it without --to-original");
        }
        return existing;
    }
}
