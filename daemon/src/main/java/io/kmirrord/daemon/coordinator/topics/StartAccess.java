// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Releases;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restricts the topics of one start or discovery before they have records. Confined to one thread; blocks.
 *
 * @param unknown why topics must wait, because a cluster did not respond
 * @param accepted whether a topic is created even if it cannot be restricted
 */
record StartAccess(Optional<TopicAccess> compared, Map<String, String> unknown, boolean accepted) {
    static final StartAccess NONE = new StartAccess(Optional.empty(), Map.of(), false);

    private static final Logger LOG = LoggerFactory.getLogger(StartAccess.class);

    /** Asks whether the source has an authorizer while the other checks run, so that a start without one takes no longer. */
    static CompletableFuture<Boolean> mayHaveAcls(MirrorCalls calls) {
        return Calls.start(() -> calls.parts()
                        .source()
                        .admin(calls.mirror())
                        .acls()
                        .acls()
                        .read())
                .handle((answer, _) -> answer == null || answer.acls() != null);
    }

    /** @param created those of {@code topics} that the destination lacks */
    static StartAccess read(MirrorCalls calls, MirrorFacts facts, Set<String> topics, Set<String> created) {
        boolean accepted = AclSettings.acceptsWiderAccess(facts.definition().config());
        long nowMs = calls.nowMs();
        try {
            // The previous release cannot store the consent, and its bridge does not report the daemons' principal.
            return topics.isEmpty()
                            || !await(() -> calls.parts().topic().read(view -> Releases.isUpgraded(view, nowMs)))
                    ? NONE
                    : new StartAccess(TopicAccess.read(calls, facts, topics, created), Map.of(), accepted);
        } catch (NoAnswerException e) {
            Map<String, String> unknown = new HashMap<>();
            created.stream()
                    .filter(_ -> !accepted)
                    .forEach(
                            topic -> unknown.put(topic, "cannot tell who may read '" + topic + "': " + e.getMessage()));
            return new StartAccess(Optional.empty(), unknown, accepted);
        }
    }

    static Set<String> names(Collection<SourceTopic> topics) {
        return topics.stream().map(SourceTopic::name).collect(Collectors.toSet());
    }

    /**
     * Returns the access of a start.
     *
     * @param consented whether the request accepts wider access, or is already granted
     * @param ahead whether the clusters may still change their roles before the start
     * @throws RefusedException if the first start of a topic would make it more open than on the source
     */
    static StartAccess require(MirrorCalls calls, MirrorFacts facts, StartPlan plan, boolean consented, boolean ahead) {
        List<SourceTopic> all = new ArrayList<>(plan.start());
        all.addAll(plan.begun());
        StartAccess access = read(calls, facts, names(all), names(plan.create()));
        Map<String, Refusal> rejections = access.rejections();
        if (rejections.isEmpty() && !consented) {
            return access;
        }
        // The end of a drill can recreate a topic that a test has deleted.
        List<String> first = rejections.keySet().stream()
                .filter(topic -> !facts.own().containsKey(topic))
                .toList();
        if (consented || first.isEmpty() || reverses(calls, plan, ahead)) {
            return new StartAccess(access.compared(), access.unknown(), true);
        }
        String others = first.size() == 1
                ? ""
                : ". The same applies to "
                        + NameList.of(first.subList(1, first.size())).stored();
        throw new RefusedException(
                RefusalCode.WIDER_ACCESS,
                Objects.requireNonNull(rejections.get(first.getFirst())).text() + others);
    }

    /** Adds to another rejection that the named topics would also be more open than on the source. ACLs show that even for a hidden topic. */
    static Refusal withWiderAccess(
            Refusal first,
            MirrorCalls calls,
            MirrorFacts facts,
            DaemonRequest.StartRequest request,
            DestinationAccess.Described there) {
        Set<String> named = (request.includes().isEmpty() ? facts.definition().includes() : request.includes())
                .stream()
                        .filter(Names::isTopic)
                        .filter(topic -> !facts.own().containsKey(topic)
                                && !there.topics().containsKey(topic))
                        .collect(Collectors.toSet());
        return request.acceptWiderAccess()
                ? first
                : read(calls, facts, named, named).rejections().values().stream()
                        .findFirst()
                        .map(wider -> first.advising(". Also, ", wider.text()))
                        .orElse(first);
    }

    /**
     * Returns whether the start is that of a failback or switchover, which also creates the topics that the active cluster has added, and
     * those that were deleted on this cluster.
     */
    private static boolean reverses(MirrorCalls calls, StartPlan plan, boolean ahead) {
        Map<String, UUID> started = new HashMap<>();
        plan.start().forEach(topic -> started.put(topic.name(), topic.id()));
        boolean anyExists = !names(plan.create()).containsAll(started.keySet());
        try {
            return (ahead && anyExists)
                    || !calls.source().formerMirrors(started).isEmpty();
        } catch (NoAnswerException e) {
            // A secured source often withholds its state topic, which must not replace the consent for a first start.
            LOG.warn(
                    "mirror {}: the start counts as a {}, because the source's mirrors are unknown: {}",
                    calls.mirror(),
                    anyExists ? "failback" : "first start",
                    e.getMessage());
            return anyExists;
        }
    }

    /** Returns why topics must not be created, by name. */
    Map<String, Refusal> rejections() {
        return compared.filter(_ -> !accepted).map(TopicAccess::rejections).orElse(Map.of());
    }

    /** Restricts the topics that exist. A failure is left to the {@link AccessCheck}, because it must not prevent a failback. */
    void restrictExisting() {
        compared.ifPresent(access -> access.restrict(topic -> !access.created().contains(topic)));
    }

    /** Restricts topics that are about to be created. Returns why some must not be, by name. */
    Map<String, String> restrict(Set<String> topics) {
        Map<String, String> failed =
                compared.map(access -> access.restrict(topics::contains)).orElse(Map.of());
        return accepted ? Map.of() : failed;
    }

    /** Undoes {@link #restrict} for topics whose names another topic keeps. */
    void withdraw(Set<String> topics) {
        compared.ifPresent(access -> access.withdraw(topics));
    }
}
