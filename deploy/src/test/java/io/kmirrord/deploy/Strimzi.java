// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A model of the operators of Strimzi 1.2.0, which are not on Maven Central, so tests cannot run them. */
final class Strimzi {
    private static final Pattern YAML_BLOCK = Pattern.compile("(?ms)^```yaml$(.*?)^```$");

    private Strimzi() {}

    /** Returns the first YAML block below a heading of the Kubernetes guide. */
    static JsonNode documented(String heading) throws IOException {
        String guide = Files.readString(Path.of("..", "docs", "deploy", "kubernetes.md"));
        Matcher block = YAML_BLOCK.matcher(guide);
        if (!block.find(guide.indexOf("# " + heading + "\n"))) {
            throw new AssertionError("no YAML below the heading " + heading);
        }
        return Kubectl.YAML.readTree(block.group(1));
    }

    /**
     * Returns the pod spec of a pool's nodes. As in {@code KafkaPool.processTemplate}, each property of the pool's template replaces
     * that of the Kafka resource. The uid is arbitrary, as on OpenShift.
     */
    static JsonNode pod(JsonNode kafka, JsonNode pool) throws IOException {
        ObjectNode template = kafka.at("/spec/kafka/template").deepCopy();
        pool.at("/spec/template").properties().forEach(own -> template.set(own.getKey(), own.getValue()));
        ObjectNode pod = (ObjectNode) Kubectl.YAML.readTree("""
                securityContext: {runAsUser: 23456, runAsGroup: 0, fsGroup: 0}
                volumes: [{name: config, configMap: {name: server}}]
                containers:
                  - name: kafka
                    command: [/opt/kafka/kafka_run.sh]
                    volumeMounts:
                      - {name: data, mountPath: /var/lib/kafka/data-0}
                      - {name: config, mountPath: /opt/kafka/custom-config}
                      - {name: tmp, mountPath: /tmp}
                """);
        template.at("/pod/volumes").forEach(pod.withArray("/volumes")::add);
        template.at("/kafkaContainer/volumeMounts").forEach(pod.withArray("/containers/0/volumeMounts")::add);
        return pod;
    }

    /** Returns the ACLs of a KafkaUser with SCRAM. {@code SimpleAclOperator.reconcile} removes all others of its principal. */
    static List<AclBinding> acls(JsonNode user) {
        List<AclBinding> acls = new ArrayList<>();
        for (JsonNode acl : user.at("/spec/authorization/acls")) {
            ResourcePattern resource = new ResourcePattern(
                    ResourceType.fromString(acl.at("/resource/type").asText().replace("Id", "_id")),
                    acl.at("/resource/name").asText("kafka-cluster"),
                    acl.at("/resource/patternType").asText().equals("prefix")
                            ? PatternType.PREFIXED
                            : PatternType.LITERAL);
            acl.get("operations")
                    .forEach(operation -> acls.add(new AclBinding(
                            resource,
                            new AccessControlEntry(
                                    "User:" + user.at("/metadata/name").asText(),
                                    "*",
                                    AclOperation.fromString(operation.asText().replace("Configs", "_configs")),
                                    AclPermissionType.ALLOW))));
        }
        return acls;
    }
}
