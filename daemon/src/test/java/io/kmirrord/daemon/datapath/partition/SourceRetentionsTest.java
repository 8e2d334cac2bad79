// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.datapath.limits.Retention;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SourceRetentionsTest {
    private static final Map<String, String> DEFAULTS =
            Map.of("cleanup.policy", "delete", "retention.ms", "604800000", "retention.bytes", "-1");

    private final List<Set<String>> requests = new ArrayList<>();
    private CompletableFuture<Map<String, ConfigAnswer>> response = new CompletableFuture<>();
    private long nanos;
    private final SourceRetentions retentions = new SourceRetentions(this::read, () -> nanos);

    private CompletableFuture<Map<String, ConfigAnswer>> read(Set<String> topics) {
        requests.add(topics);
        response = new CompletableFuture<>();
        return response;
    }

    private Retention afterResponse(String topic, Map<String, String> own) {
        retentions.of(topic);
        response.complete(Map.of(topic, new ConfigAnswer(new TopicConfigs(own, DEFAULTS), null)));
        return retentions.of(topic);
    }

    @Test
    void theEffectiveRetentionIsReadAgainAfterAMinute() {
        assertThat(afterResponse("orders", Map.of())).isEqualTo(new Retention(604_800_000, -1));
        assertThat(requests).hasSize(1);

        nanos += SourceRetentions.REFRESH.toNanos();

        assertThat(afterResponse("orders", Map.of("retention.bytes", "100")))
                .isEqualTo(new Retention(604_800_000, 100));
    }

    @Test
    void onlyCompactionAloneKeepsRecords() {
        assertThat(afterResponse("a", Map.of("cleanup.policy", "compact"))).isEqualTo(Retention.FOREVER);
        assertThat(afterResponse("b", Map.of("cleanup.policy", "compact,delete"))
                        .ms())
                .isEqualTo(604_800_000);
        assertThat(afterResponse("c", Map.of("cleanup.policy", "")).ms()).isEqualTo(604_800_000);
    }

    @Test
    void aRetentionThatCannotBeReadIsUnknown() {
        assertThat(afterResponse("hidden", Map.of("retention.ms", ""))).isEqualTo(Retention.UNKNOWN);

        retentions.of("orders");
        response.completeExceptionally(new IllegalStateException("no response"));

        assertThat(retentions.of("orders")).isEqualTo(Retention.UNKNOWN);
    }

    @Test
    void aTopicThatIsForgottenDuringItsRequestIsNotKept() {
        retentions.of("gone");
        retentions.forget(Set.of("gone"));
        response.complete(Map.of());

        assertThat(retentions.of("gone")).isEqualTo(Retention.FOREVER);
    }

    @Test
    void aFailureIsNotSharedAndAForgottenTopicIsNotRequested() {
        List.of("a", "b", "gone").forEach(retentions::of);
        retentions.forget(Set.of("gone"));
        response.completeExceptionally(new IllegalStateException("no response"));
        assertThat(retentions.of("b")).isEqualTo(Retention.FOREVER);
        assertThat(requests).containsExactly(Set.of("a"), Set.of("b"));
    }

    @Test
    void topicsThatArriveDuringARequestShareTheNext() {
        List.of("a", "b", "c").forEach(retentions::of);
        response.complete(Map.of());
        retentions.of("b");

        assertThat(requests).containsExactly(Set.of("a"), Set.of("b", "c"));
    }
}
