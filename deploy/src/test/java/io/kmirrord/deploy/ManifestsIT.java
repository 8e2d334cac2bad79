// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.Jdks;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manifests, against a real kube-apiserver. No kubelet runs, so no container starts. */
@Tag("kubernetes")
final class ManifestsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String STRIMZI_VERSION = "1.2.0";
    private static Kubectl kubectl;

    @BeforeAll
    static void startApiServer() throws IOException, InterruptedException {
        Kubectl.assumeInstalled();
        List<Integer> ports = FreePorts.pick(3, new Random());
        String etcd = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        start(
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        CertificateAuthority authority =
                CertificateAuthority.create(CLUSTERS.dir().resolve("ca"));
        Path pem = authority.issue("apiserver", "ip:127.0.0.1").pem();
        String token = UUID.randomUUID().toString();
        write("tokens.csv", token + ",test,1,system:masters\n");
        start(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + ports.get(2),
                "--tls-cert-file=" + pem,
                "--tls-private-key-file=" + pem,
                "--token-auth-file=tokens.csv",
                "--authorization-mode=RBAC",
                "--service-account-issuer=https://127.0.0.1",
                "--service-account-key-file=" + pem,
                "--service-account-signing-key-file=" + pem,
                "--service-cluster-ip-range=10.0.0.0/24");
        kubectl = new Kubectl(write("kubeconfig", """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: "%s"}}]
                """.formatted(ports.get(2), authority.trustPem(), token)));
        eventually(() -> assertThat(kubectl.output("get", "--raw=/readyz")).isEqualTo("ok"));
        kubectl.output("label", "namespace", "default", "pod-security.kubernetes.io/warn=restricted");
    }

    private static SupervisedProcess start(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Kubectl.TOOLS.resolve(program).toString());
        return CLUSTERS.manage(SupervisedProcess.start(new ProcessSpec(
                program, command, Map.of(), CLUSTERS.dir(), CLUSTERS.dir().resolve(program + ".log"))));
    }

    private static Path write(String name, String content) throws IOException {
        return Files.writeString(CLUSTERS.dir().resolve(name), content);
    }

    /** Applies a kustomization, and shows with a misspelled field that the server validates it. */
    private static String apply(String directory, String field) throws IOException, InterruptedException {
        Path misspelled =
                write("bad.yaml", kubectl.output("kustomize", directory).replace(field + ":", field + "x:"));
        assertThat(kubectl.run("create", "--dry-run=server", "--validate=strict", "-f", misspelled.toString())
                        .output())
                .containsPattern("unknown field \".*" + field + "x\"");
        return kubectl.output("apply", "--validate=strict", "--warnings-as-errors", "-k", directory);
    }

    @Test
    void thePatchedStatefulSetsAndTheJobMeetTheRestrictedPodSecurityStandard()
            throws IOException, InterruptedException {
        assertThat(apply(Kubectl.SIDECAR, "defaultMode"))
                .contains(
                        "statefulset.apps/broker created",
                        "statefulset.apps/controller created",
                        "job.batch/kmirrord-apply created");
        assertThat(kubectl.output(
                        "get",
                        "statefulsets",
                        "-o",
                        "jsonpath={range .items[*]}{.metadata.name}: {.spec.template.spec.containers[*].name};{end}"))
                .isEqualTo("broker: kafka kmirrord;controller: kafka;");
    }

    /** The StatefulSet controller stops at the first adopted pod that lacks the new claim. SidecarIT has the default policy. */
    @Test
    void runningBrokersGetTheComponentWhenTheirPodsAreDeletedInAscendingOrder()
            throws IOException, InterruptedException {
        SupervisedProcess controllers = start(
                "kube-controller-manager",
                "--kubeconfig=" + kubectl.kubeconfig(),
                "--secure-port=0",
                "--leader-elect=false",
                "--controllers=statefulset-controller,garbage-collector-controller,serviceaccount-controller");
        try (controllers) {
            Brokers brokers = new Brokers(kubectl, "Parallel", CLUSTERS.dir());
            brokers.create();
            brokers.apply(Files.readString(Path.of(Kubectl.SIDECAR, "kafka.yaml")));
            List<String> before = brokers.awaitReady();

            brokers.kubectl("delete", "statefulset", "broker", "--cascade=orphan");
            brokers.apply(kubectl.output("kustomize", Kubectl.SIDECAR));
            eventually(() -> assertThat(
                            brokers.kubectl("get", "events", "--field-selector=reason=FailedUpdate", "-o", "name"))
                    .isNotEmpty());
            assertThat(brokers.awaitReady()).isEqualTo(before);

            for (int ordinal = 0; ordinal < Brokers.COUNT; ordinal++) {
                brokers.kubectl("delete", "pod", "broker-" + ordinal);
                List<String> after = brokers.awaitReady();
                assertThat(after.get(ordinal)).endsWith(" kafka kmirrord");
                assertThat(after)
                        .as("only one broker restarts")
                        .filteredOn(before::contains)
                        .hasSize(Brokers.COUNT - 1);
                before = after;
            }
            brokers.kubectl("rollout", "status", "statefulset/broker");
            brokers.kubectl("delete", "pod", "broker-2");
            assertThat(brokers.awaitReady()).allMatch(pod -> pod.endsWith(" kafka kmirrord"));
        }
    }

    @Test
    void aBrokerWithoutFsGroupFailsTheBuild() throws IOException, InterruptedException {
        write(
                "kafka.yaml",
                Files.readString(Path.of(Kubectl.SIDECAR, "kafka.yaml")).replace(", fsGroup: 34567", ""));
        write(
                "kustomization.yaml",
                "resources: [kafka.yaml]\ncomponents: ["
                        + CLUSTERS.dir()
                                .relativize(Path.of("kubernetes/sidecar").toAbsolutePath()) + "]\n");
        Tool build = kubectl.run("kustomize", CLUSTERS.dir().toString());
        assertThat(build.exitCode()).isEqualTo(1);
        assertThat(build.output()).contains("fsGroup: missing value");
    }

    @Test
    void theStrimziResourcesMatchStrimzisSchemas() throws IOException, InterruptedException {
        // Strimzi publishes no CRDs to Maven Central, but their generator, which needs Java 21 or later.
        Path jdk =
                Jdks.find(25).orElseGet(() -> Assumptions.abort("No JDK 25 found: install one and set JAVA_HOME_25"));
        Path crds = Files.createDirectory(CLUSTERS.dir().resolve("crds"));
        String model = "io.strimzi.api.kafka.model.";
        Tool.output(
                jdk.resolve("bin/java").toString(),
                "-cp",
                KafkaClassPath.strimziCrdGenerator(STRIMZI_VERSION).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(":")),
                "io.strimzi.crdgenerator.CrdGenerator",
                "--target-kube",
                "1.16+",
                "--crd-api-version",
                "v1",
                "--api-versions",
                "v1",
                "--storage-version",
                "v1",
                "--yaml",
                model + "kafka.Kafka=" + crds.resolve("kafka.yaml"),
                model + "nodepool.KafkaNodePool=" + crds.resolve("pool.yaml"),
                model + "user.KafkaUser=" + crds.resolve("user.yaml"));
        kubectl.output("create", "-f", crds.toString());
        // kubectl fails instead of waiting while a CRD has no conditions yet.
        eventually(() -> kubectl.output("wait", "--for=condition=Established", "-f", crds.toString()));

        assertThat(apply(Kubectl.STRIMZI, "tmpDirSizeLimit"))
                .contains("/east created", "/nodes created", "kafkauser.kafka.strimzi.io/kmirrord created")
                .as("on its own, a NetworkPolicy closes every other port")
                .doesNotContain("networkpolicy");
        assertThat(kubectl.output("apply", "--validate=strict", "-f", Kubectl.STRIMZI + "/metrics-policy.yaml"))
                .contains("/kmirrord-metrics created");

        assertThat(patch("kafkanodepool/nodes", "Node pools")).contains("patched");
        assertThat(patch("kafka/east", "ACLs")).contains("patched");
    }

    /** Merges an example of the guide into a resource. The server warns of unknown fields. */
    private static String patch(String resource, String heading) throws IOException, InterruptedException {
        return kubectl.output(
                "patch", resource, "--type=merge", "--warnings-as-errors", "--patch=" + Strimzi.documented(heading));
    }

    @Test
    void thePrometheusRuleContainsTheAlertRules() throws IOException, InterruptedException {
        JsonNode rule = Kubectl.YAML.readTree(Tool.output("kubernetes/monitoring/alert-rules"));
        assertThat(rule.get("spec"))
                .isEqualTo(Kubectl.YAML.readTree(
                        Path.of("prometheus/kmirrord.rules.yml").toFile()));
    }

    @Test
    void thePodMonitorKeepsOneTargetPerDaemonWithTheLabelsOfTheAlertRules() throws IOException, InterruptedException {
        Tool.assumeThere("promtool");
        String relabelings = Kubectl.find(Kubectl.render("kubernetes/monitoring"), "PodMonitor", "kmirrord")
                .at("/spec/podMetricsEndpoints/0/relabelings")
                .toString()
                .replace("sourceLabels", "source_labels")
                .replace("targetLabel", "target_label");
        String targets = Stream.of("kmirrord", "tcp-replication", "tcp-ctrlplane")
                .map("""
                        {targets: ["127.0.0.1:9091"], labels: {__meta_kubernetes_namespace: east, \
                        __meta_kubernetes_pod_name: pod-%1$s, __meta_kubernetes_pod_container_port_name: %1$s}}"""::formatted)
                .collect(Collectors.joining(","));
        Path config = write(
                "prometheus.yml",
                "scrape_configs: [{job_name: pods, static_configs: [" + targets + "], relabel_configs: " + relabelings
                        + "}]");

        JsonNode found = Kubectl.YAML.readTree(
                Tool.output("promtool", "check", "service-discovery", "--timeout=3s", config.toString(), "pods"));
        assertThat(found.findValues("labels"))
                .filteredOn(labels -> !labels.isEmpty())
                .map(labels -> Stream.of("job", "cluster", "instance", "__address__")
                        .map(key -> labels.path(key).asText())
                        .collect(Collectors.joining(" ")))
                .containsExactlyInAnyOrder(
                        "kmirrord east pod-kmirrord 127.0.0.1:9464",
                        "kmirrord east pod-tcp-replication 127.0.0.1:9464");
    }
}
