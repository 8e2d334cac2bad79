// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Grants;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Target;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.permission.Authorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Explains an authorization error of a replay, for which Kafka names no operation, and only the first missing permission. Blocks.
 *
 * @param original the topic whose records were lost, and {@code target} the one that receives them, both on {@code cluster}
 */
record ReplayDenial(Authorizer authorizer, TargetCluster cluster, String original, String target) {
    String explain(AuthorizationException error) {
        List<Grant> needed = new ArrayList<>(
                List.of(Permission.READ_TOPICS.on(original), Permission.DESCRIBE_TOPIC_CONFIGS.on(original)));
        if (target.equals(original)) {
            needed.add(Permission.WRITE_TOPICS.on(original));
        } else {
            Stream.of(Permission.values())
                    .filter(permission -> permission.target() == Target.RECOVERED_TOPICS)
                    .forEach(permission -> needed.add(permission.on(target)));
        }
        List<Grant> denied = new ArrayList<>(needed);
        try {
            denied.retainAll(
                    authorizer.denied(cluster.properties(), Set.copyOf(needed)).orElse(Set.of()));
        } catch (KafkaException e) {
            return error.getMessage() + " The permissions on " + cluster.name() + " could not be tested ("
                    + Problems.text(e) + "); " + needs(needed);
        }
        return denied.isEmpty()
                ? error.getMessage() + " No permission on " + cluster.name() + " is missing now, so retry; "
                        + needs(needed)
                : "denied on " + cluster.name() + ": " + needs(denied);
    }

    private String needs(List<Grant> grants) {
        // Few replays add partitions, so another permission is the likely cause.
        List<Grant> likely = grants.stream()
                .filter(grant -> grants.size() == 1 || !grant.equals(Permission.ALTER_RECOVERED.on(target)))
                .toList();
        return Login.grantee(cluster.properties()).needs(new Grants(Grant.least(likely)))
                + ", or run the command as a principal with the recovery role";
    }
}
