// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.security.SiteAcls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The Strimzi manifests and the guide's examples, under the rules of Strimzi's operators. */
final class StrimziTest {
    private static JsonNode resource(String file, String kind, String name) throws IOException {
        List<JsonNode> resources = Kubectl.YAML
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(Files.readString(Path.of(Kubectl.STRIMZI, file)))
                .readAll();
        return Kubectl.find(resources, kind, name);
    }

    /** A permission that only kafka-acls.sh grants would last until the next reconciliation. */
    @Test
    void theKafkaUserDeclaresEveryPermissionOfTheDaemons() throws IOException {
        assertThat(Strimzi.acls(resource("user.yaml", "KafkaUser", "kmirrord")))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(new SiteAcls(List.of("orders")).of("kmirrord", Role.DAEMON));
    }

    @Test
    void theDocumentedPoolRepeatsEverythingThatItsTemplateReplaces() throws IOException {
        JsonNode kafka = resource("kafka.yaml", "Kafka", "east");
        JsonNode pool = Strimzi.documented("Node pools");
        assertThat(Strimzi.pod(kafka, pool))
                .isEqualTo(Strimzi.pod(kafka, resource("kafka.yaml", "KafkaNodePool", "nodes")));
        assertThat(kafka.at("/spec/kafka/template/pod").properties())
                .isNotEmpty()
                .isSubsetOf(pool.at("/spec/template/pod").properties());
    }

    /** The operator matches the whole name, without "User:". */
    @Test
    void theDocumentedPatternCoversScramAndTlsPrincipals() throws IOException {
        JsonNode variable = Strimzi.documented("ACLs").at("/spec/entityOperator/template/userOperatorContainer/env/0");
        assertThat(variable.path("name").asText()).isEqualTo("STRIMZI_IGNORED_USERS_PATTERN");
        assertThat(List.of("app-orders", "CN=app-orders", "*", "kmirrord"))
                .filteredOn(name -> name.matches(variable.path("value").asText()))
                .containsExactly("app-orders", "CN=app-orders", "*");
    }
}
