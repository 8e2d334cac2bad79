// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class GranteeTest {
    private static final Grant READ = Permission.READ_TOPICS.on("orders");
    private static final Grantee USER = new Grantee("User:o'$1", true, "a:1, b:1,c:1");
    private static final Grantee CLIENT = new Grantee("the principal of OAuth client app", false, "a:1");

    @Test
    void anErrorNamesThePrincipalTheOperationTheResourceAndTheCluster() {
        assertThat(new Grantee("User:ada", true, "a:1").needs(READ))
                .isEqualTo("User:ada needs READ on topic orders of the cluster at a:1; grant that with `kafka-acls.sh"
                        + " --bootstrap-server a:1 --command-config \"${ADMIN_CONFIG:?}\" --add --allow-principal User:ada"
                        + " --operation Read --topic orders`");
        assertThat(CLIENT.needs(READ, Permission.DESCRIBE_CLUSTER.onCluster()))
                .contains("needs READ on topic orders, and DESCRIBE on the cluster at a:1;", "\"${PRINCIPAL:?}\"");
    }

    @Test
    void adviceGetsThePrincipalAndTheConnectionOnce() {
        String completed = USER.complete(Role.MIRROR, READ.advice(Role.MIRROR));
        assertThat(completed)
                .isEqualTo(
                        "grant READ on topic orders to the mirror's principal User:o'$1 on the source with `kafka-acls.sh"
                                + " --bootstrap-server a:1,b:1 --command-config \"${ADMIN_CONFIG:?}\" --add"
                                + " --allow-principal 'User:o'\\''$1' --operation Read --topic orders`");
        assertThat(USER.complete(Role.MIRROR, completed)).isEqualTo(completed);
    }

    @Test
    void anUncertainPrincipalKeepsItsPlaceholder() {
        String completed = CLIENT.complete(Role.DAEMON, READ.advice(Role.DAEMON));
        assertThat(completed)
                .contains(
                        "the daemons' principal (the principal of OAuth client app) on the destination",
                        "--bootstrap-server a:1 ",
                        "--allow-principal \"${DAEMON_PRINCIPAL:?}\"");
        assertThat(CLIENT.complete(Role.DAEMON, completed)).isEqualTo(completed);
    }

    @Test
    void grantsThatDifferInTheirNamesShareACommandOfLimitedLength() {
        List<String> topics = List.of("l", "k", "j", "i", "h", "g", "f", "e", "d", "c", "b", "a");
        assertThat(USER.needs(Permission.DESCRIBE_TOPICS.onAll(topics)))
                .contains("needs DESCRIBE on topic a and topic b and", "--operation Describe --topic a --topic b ")
                .endsWith("--topic j`, and likewise for 2 more");
    }

    @Test
    void anUnknownNameOrAddressIsAVariableThatTheShellRequires() {
        assertThat(new Grantee("User:ada", true, "")
                        .complete(
                                Role.DAEMON,
                                Permission.READ_GROUPS.onAll(List.of()).advice(Role.DAEMON)))
                .contains(
                        "grant READ on the groups to",
                        "--bootstrap-server \"${BOOTSTRAP_SERVERS:?}\" ",
                        "--group \"${GROUP:?}\"`");
    }

    @Test
    void adviceForTheOtherClusterIsLeftAlone() {
        assertThat(USER.complete(Role.DAEMON, READ.advice(Role.MIRROR))).isEqualTo(READ.advice(Role.MIRROR));
    }
}
