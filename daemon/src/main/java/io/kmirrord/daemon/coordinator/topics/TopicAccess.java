// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.acls.LocalAccess;
import io.kmirrord.daemon.coordinator.sync.acls.RestrictionRecords;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.access.AclIndex;
import io.kmirrord.statetopic.access.Restriction;
import io.kmirrord.statetopic.access.TopicReaders;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps mirror topics from being more open than on the source, whether or not the mirror syncs ACLs. For one comparison on the thread
 * that starts topics; blocks.
 *
 * @param created the topics that do not exist yet; only they get a first ACL
 * @param readers on the source, by the destination's name
 */
record TopicAccess(
        MirrorCalls calls,
        SourceReaders source,
        LocalAccess local,
        RestrictionRecords records,
        Set<String> created,
        Map<String, TopicReaders> readers,
        Map<String, Restriction> restrictions) {
    private static final Logger LOG = LoggerFactory.getLogger(TopicAccess.class);

    /**
     * Compares both clusters. Empty if the source does not list ACLs.
     *
     * @param topics includes {@code created}
     * @throws NoAnswerException if a cluster does not respond
     */
    static Optional<TopicAccess> read(MirrorCalls calls, MirrorFacts facts, Set<String> topics, Set<String> created) {
        return SourceReaders.read(calls).map(source -> compare(calls, facts, source, topics, created));
    }

    private static TopicAccess compare(
            MirrorCalls calls, MirrorFacts facts, SourceReaders source, Set<String> topics, Set<String> created) {
        LocalAccess local = LocalAccess.read(
                calls.parts().acls(), calls.parts().stateTopic(), calls.parts().progressTopic());
        RestrictionRecords records = calls.state()
                .readOwn(view -> RestrictionRecords.read(
                        view, calls.mirror(), facts.definition().sinceGeneration()));
        Set<String> begun = records.acls().stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW)
                .map(acl -> acl.pattern().name())
                .collect(Collectors.toSet());
        TopicNames names = TopicNames.of(facts.definition().config());
        Map<String, Set<AccessControlEntry>> entries = new HashMap<>();
        topics.forEach(topic -> entries.put(
                topic, source.acls().covering(AclIndex.topic(names.source(topic).orElse(topic)))));
        boolean closed = local.site().allowsEveryone()
                && entries.values().stream().anyMatch(Set::isEmpty)
                && source.closesWithoutAcl();
        Map<String, TopicReaders> readers = new HashMap<>();
        Map<String, Restriction> restrictions = new TreeMap<>();
        entries.forEach((topic, all) -> {
            TopicReaders some = TopicReaders.of(
                    TopicReaders.portable(
                            all, source.addressRanges(), local.answer().addressRanges()),
                    closed || !all.isEmpty());
            readers.put(topic, some);
            restrictions.put(
                    topic, Restriction.of(topic, some, local.site(), created.contains(topic) && begun.contains(topic)));
        });
        return new TopicAccess(calls, source, local, records, created, readers, restrictions);
    }

    private boolean adds(Restriction restriction) {
        return local.mayAlter() && (created.contains(restriction.topic()) || !restriction.first());
    }

    /** Returns the topics that stay more open than on the source, with the remedy for each. */
    Map<String, String> wider() {
        String servers = servers(calls);
        return restrictions.values().stream()
                .filter(one -> one.wider() && !adds(one))
                .collect(Collectors.toMap(
                        Restriction::topic, one -> local.remedy(one, servers), (one, _) -> one, TreeMap::new));
    }

    static String servers(MirrorCalls calls) {
        return calls.parts().writer().grantee().map(Grantee::servers).orElse("");
    }

    /** Returns why topics must not be created without the operator's consent. */
    Map<String, Refusal> rejections() {
        Map<String, Refusal> rejections = new TreeMap<>();
        wider().forEach((topic, remedy) -> {
            if (created.contains(topic)) {
                String fact = "principals whom the source denies could read it on the destination";
                String consent =
                        "to mirror such topics regardless, start them with `--accept WIDER_ACCESS`, or give the mirror "
                                + AclSettings.WIDER_ACCESS + "=true";
                // A summary would shorten the commands.
                String summary =
                        "follow the advice of `mirrorctl describe " + calls.mirror() + " --all`, or " + consent;
                rejections.put(
                        topic,
                        new Refusal(
                                RefusalCode.WIDER_ACCESS,
                                "topic '" + topic + "': " + fact + "; " + remedy + "; " + consent,
                                false,
                                new Clauses(fact, summary)));
            }
        });
        return rejections;
    }

    /** Adds the ACLs of the selected topics. Returns why a topic is still more open than on the source, by name. */
    Map<String, String> restrict(Predicate<String> selected) {
        List<Restriction> due = restrictions.values().stream()
                .filter(one ->
                        selected.test(one.topic()) && adds(one) && !one.acls().isEmpty())
                .toList();
        Map<String, String> failed = new TreeMap<>();
        if (due.isEmpty()) {
            return failed;
        }
        try {
            // Recorded first: after a crash, the next coordinator must know which ACLs are not the destination's own.
            Set<AclBinding> recorded = new HashSet<>(records.acls());
            due.forEach(one -> recorded.addAll(one.copied()));
            calls.state().write(records.changes(recorded, calls.nowMs()));
            Map<AclBinding, AclRefusal> rejected = local.add(due);
            due.forEach(one -> LocalAccess.rejection(one, rejected)
                    .ifPresentOrElse(
                            why -> failed.put(one.topic(), why),
                            () -> LOG.info(
                                    "mirror {}: added {} ACLs, so that {} is no more open than on the source",
                                    calls.mirror(),
                                    one.acls().size(),
                                    one.topic())));
        } catch (NoAnswerException e) {
            due.forEach(one -> failed.put(one.topic(), String.valueOf(e.getMessage())));
        }
        failed.forEach((topic, why) -> LOG.warn("mirror {}: {} was not restricted: {}", calls.mirror(), topic, why));
        due.stream().filter(one -> !one.wider()).forEach(one -> failed.remove(one.topic()));
        return failed;
    }

    /** Removes the ACLs again that {@link #restrict} added for topics whose names another topic keeps. */
    void withdraw(Collection<String> topics) {
        List<AclBinding> acls = restrictions.values().stream()
                .filter(one -> topics.contains(one.topic()) && adds(one))
                .flatMap(one -> one.acls().reversed().stream())
                .toList();
        if (!acls.isEmpty()) {
            Calls.explained("cannot remove ACLs", () -> local.cluster().remove(acls))
                    .forEach((acl, why) ->
                            LOG.warn("mirror {}: {} was not removed: {}", calls.mirror(), acl, why.text()));
        }
    }
}
