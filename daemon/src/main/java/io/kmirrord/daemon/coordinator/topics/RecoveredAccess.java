// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.acls.LocalAccess;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.view.DaemonRequest.RestrictRecovered;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.access.Restriction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Restricts a recovered topic before a replay creates it, because the recovery role may not add ACLs. Thread-safe. */
public record RecoveredAccess(CoordinatorParts parts) {

    /** Starts the thread, which ends with the dispatcher. Does not block. */
    public void start(NodeRequests requests) {
        requests.serve(
                RestrictRecovered.class,
                new TaskThread("kmirrord-access", "restriction of recovered topics"),
                "mirror {}: failed to report the restriction of a recovered topic: {}",
                (_, _, request) -> () -> Optional.of(serve(request)));
    }

    /** Blocks. */
    RecordValue.Outcome serve(RestrictRecovered request) {
        Optional<String> problem;
        try {
            problem = restrict(request);
        } catch (NoAnswerException e) {
            problem = Optional.of(e.getMessage() + "; retry");
        }
        return new RecordValue.Outcome(
                problem.isEmpty(),
                Denials.named(problem.orElse(""), parts.writer()),
                parts.nodeId(),
                parts.nowMs().getAsLong(),
                Map.of());
    }

    private Optional<String> restrict(RestrictRecovered request) {
        LocalAccess local = LocalAccess.read(parts.acls(), parts.stateTopic(), parts.progressTopic());
        AclRefusal unlisted = local.answer().refusal();
        Restriction restriction = Restriction.ofRecovered(request.topic(), local.site(), request.replayer());
        String servers = parts.writer().grantee().map(Grantee::servers).orElse("");
        if (unlisted != null) {
            return Optional.of(local.remedy(restriction, servers))
                    .filter(_ -> unlisted.kind() == AclRefusal.Kind.DENIED);
        }
        if (!local.mayAlter() || (restriction.first() && exists(restriction.topic()))) {
            return Optional.of(local.remedy(restriction, servers)).filter(_ -> restriction.wider());
        }
        return LocalAccess.rejection(restriction, local.add(List.of(restriction)));
    }

    private boolean exists(String topic) {
        return !parts.destination().topics(Set.of(topic)).isEmpty();
    }
}
