// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.FakeTopics;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class SourceCallsTest {
    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeTopics topics = new FakeTopics();
    private final FakeAdmin admin = topics.admin();

    private void mirror(@Nullable String clusterId) {
        topic.put(
                new RecordKey.Mirror("m", 1, "op"),
                new RecordValue.Mirror(Map.of(), List.of("a"), List.of(), clusterId, 1, false, 0));
    }

    private SourceAdmin source() {
        return new SourceCalls(topics, new MirrorState(topic, topic, "m", 1, () -> 0)).admin();
    }

    @Test
    void theClusterThatTheMirrorWasCreatedForIsAccepted() {
        mirror("source");
        assertThat(source()).isSameAs(admin);
        assertThat(admin.forgotten()).isZero();
    }

    @Test
    void anyClusterIsAcceptedBeforeTheFirstStart() {
        mirror(null);
        assertThat(source()).isSameAs(admin);
    }

    @Test
    @DisplayName(
            "Wrong source cluster: another cluster under the same address is rejected with both cluster ids, and not cached")
    void anotherClusterIsRejected() {
        mirror("source");
        admin.clusterId("another");
        assertThatThrownBy(this::source)
                .hasMessageContaining("the source of mirror 'm' reports cluster id another; expected: source");
        assertThat(admin.forgotten()).isOne();
    }

    @Test
    void afterASourceTimeoutLaterJobsFailFastExceptForOperatorRequests() {
        AtomicInteger asked = new AtomicInteger();
        SourceAdmin silent = (SourceAdmin) Proxy.newProxyInstance(
                SourceAdmin.class.getClassLoader(), new Class<?>[] {SourceAdmin.class}, (proxy, method, arguments) -> {
                    asked.incrementAndGet();
                    return Calls.await(() -> new CompletableFuture<String>().orTimeout(1_100, TimeUnit.MILLISECONDS));
                });
        SourceCalls source = new SourceCalls(topics, new MirrorState(topic, topic, "m", 1, () -> 0));
        for (int job = 0; job < 3; job++) {
            assertThatThrownBy(() -> source.clusterId(silent)).hasRootCauseInstanceOf(TimeoutException.class);
        }
        assertThat(asked).hasValue(1);
        source.requested();
        assertThatThrownBy(() -> source.clusterId(silent)).hasRootCauseInstanceOf(TimeoutException.class);
        assertThat(asked).as("an operator's request justifies a lookup").hasValue(2);
    }
}
