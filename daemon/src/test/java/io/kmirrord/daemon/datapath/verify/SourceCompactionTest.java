// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.fake.FakeConfigs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SourceCompactionTest {
    private final FakeConfigs source = new FakeConfigs();
    private final List<String> upcoming = new ArrayList<>();
    private final SourceCompaction compaction = new SourceCompaction(source, () -> upcoming);

    @Test
    void upcomingTopicsShareOneRequestInWhichADenialConcernsOnlyItsTopic() throws InterruptedException {
        upcoming.addAll(List.of("table", "hidden"));
        source.set("table", "cleanup.policy", "compact");
        source.refuse("hidden", new ConfigRefusal(ConfigRefusal.Kind.DENIED, "denied"));
        assertThat(compaction.isPossible("log")).isFalse();
        source.fail(new IllegalStateException("another request"));
        assertThat(compaction.isCertain("table")).isTrue();
        assertThat(compaction.isPossible("hidden")).isTrue();
        assertThat(compaction.isCertain("hidden")).isFalse();
    }

    @Test
    void furtherPartitionsNeedNoRequest() throws InterruptedException {
        source.set("table", "cleanup.policy", "compact");
        assertThat(compaction.isPossible("table")).isTrue();
        assertThat(compaction.isPossible("log")).isFalse();
        source.fail(new IllegalStateException("another request"));
        assertThat(compaction.isPossible("table")).isTrue();
        assertThat(compaction.isPossible("log")).isFalse();
        assertThat(compaction.confirmed("table").configs()).matches(configs -> configs.isCompacted());
    }

    @Test
    void compactionThatStartsDuringARoundIsNotADifference() throws InterruptedException {
        assertThat(compaction.isPossible("log")).isFalse();
        source.set("log", "cleanup.policy", "compact");
        assertThat(compaction.confirmed("log").configs()).matches(configs -> configs.isCompacted());
    }
}
