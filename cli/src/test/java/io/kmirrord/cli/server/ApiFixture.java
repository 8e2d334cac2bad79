// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.server.access.Permissions;
import io.kmirrord.cli.server.http.ApiRequest;
import io.kmirrord.cli.server.http.ApiResponse;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.compare.ApiSchemas;
import io.kmirrord.testkit.process.Poll;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A server in front of an in-memory cluster. The mirror west has the topics orders and salaries, and the mirror merger has the topic bids.
 */
abstract class ApiFixture {
    static final Map<String, Set<String>> GRANTS = Map.of(
            "admin",
            Set.of(),
            "owner",
            Set.of("__mirror_acl.west", "__mirror_acl.merge", "orders", "salaries", "other"),
            "broad",
            Set.of("__mirror_ac", "__mirror_acl.west", "orders", "salaries"),
            "partial",
            Set.of("__mirror_acl.west", "orders"));

    private static final ApiSchemas SCHEMAS = new ApiSchemas(OpenApi.document());

    final FakeCluster cluster = new FakeCluster();
    final List<String> log = new CopyOnWriteArrayList<>();
    String password = "secret";
    volatile long nowMs = FakeCluster.NOW_MS;
    AdminApi api = server();

    record Granted(boolean isAdministrator, Set<String> names) implements Permissions {
        @Override
        public Set<String> describable(Set<String> topics) {
            return topics.stream().filter(names::contains).collect(Collectors.toSet());
        }

        @Override
        public Set<String> unalterable(Set<String> topics) {
            return topics.stream().filter(topic -> !names.contains(topic)).collect(Collectors.toSet());
        }

        @Override
        public void close() {}
    }

    record Unnamed(Optional<String> name, StateTopicConfig config, List<String> peers) implements Endpoint {
        @Override
        public CliException naming(CliException failure) {
            return failure;
        }

        @Override
        public Endpoint peer(String other) {
            throw new AssertionError(other);
        }
    }

    record Reply(int status, JsonNode body) {
        String text() {
            return body.toString();
        }
    }

    Invocation invocation(String mirror) {
        InstantSource time = () -> Instant.ofEpochMilli(nowMs);
        return new Invocation(
                mirror,
                new Unnamed(Optional.empty(), StateTopicConfig.of("broker:9092"), List.of()),
                cluster.destinations(),
                time.withZone(ZoneOffset.UTC),
                () -> new Stamp(UUID.randomUUID().toString(), nowMs, new Operator("server", "host", "0.1.0")),
                log::add,
                false,
                false);
    }

    AdminApi server() {
        return new AdminApi(
                invocation(""),
                (config, caller) -> {
                    String user = caller.orElseThrow().user();
                    return new Granted(
                            user.equals("admin"),
                            Optional.ofNullable(GRANTS.get(user))
                                    .filter(names ->
                                            caller.orElseThrow().secret().equals(password))
                                    .orElseThrow(() -> CliError.API_UNAUTHENTICATED.with("rejected")));
                },
                false,
                "sub");
    }

    @BeforeEach
    void seed() {
        cluster.state.seed(
                Samples.mirror("west", "orders", "sal.*"),
                Samples.mirror("merger", "bids"),
                Samples.heartbeat(1, 0),
                Samples.heartbeat(2, 0));
        Map.of("orders", "west", "salaries", "west", "bids", "merger").forEach((topic, mirror) -> {
            cluster.state.seed(
                    Samples.desired(mirror, topic, Desired.MIRRORING),
                    Samples.state(mirror, topic, 0, StateName.MIRRORING, 4));
            cluster.topics.put(topic, Samples.facts(topic, 1));
        });
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic key
                        && record.value() instanceof RecordValue.MirrorTopic value
                ? List.of(Samples.state(
                        key.mirror(),
                        key.topic(),
                        0,
                        StateName.valueOf(value.desired().name()),
                        10 + key.revision()))
                : List.of());
    }

    @AfterEach
    void close() {
        api.close();
    }

    void restart() {
        api.close();
        api = server();
    }

    Reply send(String user, String request) {
        return send(user, request, UUID.randomUUID().toString());
    }

    Reply unvalidated(AdminApi server, String user, String request, String key) {
        String[] parts = request.replace('\'', '"').split(" ", 3);
        QueryStringDecoder uri = new QueryStringDecoder("/v1/" + parts[1]);
        String login = Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
        ApiResponse response = server.handle(new ApiRequest(
                parts[0],
                uri.rawPath(),
                uri.parameters(),
                Map.of("authorization", "Basic " + login, "content-type", "application/json", "idempotency-key", key),
                parts.length > 2 ? parts[2] : "",
                "192.0.2.1"));
        return new Reply(response.status(), Json.MAPPER.valueToTree(response.body()));
    }

    /** Also checks the response against the OpenAPI document, without tolerating undocumented fields. */
    Reply send(String user, String request, String key) {
        Reply reply = unvalidated(api, user, request, key);
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(SCHEMAS.response(request, reply.status()).toString(), InputFormat.JSON)
                        .validate(reply.body().toString(), InputFormat.JSON))
                .as(reply.text())
                .isEmpty();
        return reply;
    }

    /** Repeats a request until its operation has ended. */
    Reply run(String user, String request, String key) {
        return Poll.some(
                        Duration.ofMinutes(1),
                        () -> Optional.of(send(user, request, key))
                                .filter(reply ->
                                        !reply.body().path("state").asText().equals("RUNNING")))
                .orElseThrow();
    }

    Desired desired(String topic) {
        return cluster.state.view().desired("west", topic).orElseThrow().state();
    }
}
