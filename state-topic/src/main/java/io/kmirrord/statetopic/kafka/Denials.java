// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.statemachine.permission.Grant;
import io.kmirrord.statemachine.permission.Resource;
import io.kmirrord.statemachine.settings.Commands;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;

/** Explains the authorization errors of a client. Pure. */
public final class Denials {
    private static final String PLACEHOLDER = "\"${PRINCIPAL:?}\"";

    private Denials() {}

    /**
     * Returns a sentence without its full stop that names the principal, the operations, the resources and the cluster, and ends with the
     * commands that grant them.
     *
     * @param client properties of Kafka's clients
     */
    public static String needs(Map<String, Object> client, List<Grant> grants) {
        Map<String, Object> current = LiveCredentials.current(client);
        String servers = String.valueOf(current.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
        String principal = Login.certainPrincipal(current).map(Commands::word).orElse(PLACEHOLDER);
        boolean onCluster = grants.get(grants.size() - 1).resource().equals(Resource.CLUSTER);
        return Login.principal(current) + " needs "
                + grants.stream().map(Grant::text).collect(Collectors.joining(", and "))
                + (onCluster ? " at " : " of the cluster at ") + servers + "; grant that with "
                + grants.stream()
                        .map(grant -> "`" + grant.command(servers, principal) + "`")
                        .collect(Collectors.joining(" and "));
    }
}
