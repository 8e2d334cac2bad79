// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.controller.Undrained;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks of a mirror that does not exist yet. CheckIT covers the controller's rejections. */
final class StartCheckTest {
    private static final String START_ACCEPTED = "start accepted";
    private static final String START_REJECTED = "start rejected";

    private static final UUID A = new UUID(1, 1);

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));

    @BeforeEach
    void oneNode() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.source.topic("a", A, 3, 7);
        site.source.admin().fakeConfigs().set("a", "retention.ms", "1000");
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private Map<String, String> check(String... includes) {
        return site.coordinator
                .checkStart(
                        new RecordKey.Request("new", "r"),
                        new DaemonRequest.CheckRequest(
                                1,
                                Map.of("source.profile", "west"),
                                List.of(includes),
                                List.of(),
                                site.clock.get() + 60_000,
                                true),
                        site.source.listing(),
                        site.source.admin())
                .details();
    }

    private void rejectValidations(Predicate<Request.CreateTopic> which, BridgeException rejection) {
        site.bridge.rule(request -> request instanceof Request.ValidateTopic validate && which.test(validate.creation())
                ? rejection
                : site.controller.answer(request));
    }

    @Test
    void theCheckNamesTheRetentionThatTopicsGetFromTheSourcesBrokers() {
        site.source.admin().fakeConfigs().set("a", "retention.ms", null);
        site.source.admin().fakeConfigs().inherit("retention.ms", "-1");
        assertThat(check("a").get("retention")).contains("retention.ms=-1", "604800000");
        assertThat(site.bridge.requests(Request.ValidateTopic.class))
                .singleElement()
                .satisfies(request -> assertThat(request.creation().configs()).containsEntry("retention.ms", "-1"));
        assertThat(check().get("retention")).as("without patterns").contains("retention.ms=-1");
    }

    @Test
    void aConfigThatTheStartWouldOmitIsNoRejection() {
        site.configs.set("__mirror_state", "retention.ms", "-1");
        rejectValidations(
                creation -> creation.configs().containsKey("retention.ms"),
                new BridgeException(ErrorCode.INVALID_REQUEST, "INVALID_CONFIG, invalid value of retention.ms"));
        assertThat(check("a")).isEqualTo(Map.of(START_ACCEPTED, ""));
        assertThat(site.bridge.requests(Request.ValidateTopic.class)).hasSize(2);
        assertThat(site.bridge.requests(Request.CreateTopic.class)).isEmpty();
    }

    @Test
    void anExistingTopicMustBeAllowedToo() {
        site.destination.topic("a", A, 2);
        rejectValidations(creation -> true, new BridgeException(ErrorCode.TOPIC_NOT_ALLOWED, "see topics.allowed"));
        assertThat(check("a").get(START_REJECTED)).contains("see topics.allowed");
    }

    @Test
    void oneRejectedTopicFailsTheCheck() {
        site.source.topic("b", new UUID(2, 2), 1);
        site.source.admin().fakeConfigs().set("b", "retention.ms", "1000");
        rejectValidations(
                creation -> creation.name().equals("b"),
                new BridgeException(ErrorCode.NOT_ENOUGH_REPLICAS, "too few brokers"));
        assertThat(check(".*").get(START_REJECTED)).contains("would leave out b", "too few brokers");
        assertThat(site.bridge.requests(Request.ValidateTopic.class))
                .as("not retried")
                .hasSize(2);
    }

    @Test
    void producerIdsAreTestedWithoutPatternsToo() {
        assertThat(check()).isEqualTo(Map.of(START_ACCEPTED, ""));
        site.destination.undrained(Map.of(1, new Undrained(true, "CLUSTER_AUTHORIZATION_FAILED")));
        assertThat(check().get(START_REJECTED)).contains("IdempotentWrite");
        assertThat(check()).containsEntry("code", "PRODUCER_IDS_UNAUTHORIZED");
        site.controller.refuse("no controller");
        assertThat(check().get(START_REJECTED)).contains("cannot reserve producer ids");
        assertThat(site.bridge.requests(Request.ValidateTopic.class)).isEmpty();
    }

    @Test
    void aSlowBrokerGetsAnotherDrain() {
        site.destination.undrained(Map.of(1, new Undrained(false, "it responds slowly", true)));
        assertThat(check()).isEqualTo(Map.of(START_ACCEPTED, ""));
        assertThat(site.destination.drained()).hasSize(2);
    }

    @Test
    void aSilentBrokerGetsNoOtherDrain() {
        site.destination.undrained(Map.of(1, new Undrained(false, "it is not responding")));
        assertThat(check().get(START_REJECTED)).contains("it is not responding");
        assertThat(site.destination.drained()).hasSize(1);
    }
}
