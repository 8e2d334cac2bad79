// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import org.jspecify.annotations.Nullable;

/** A topic's configs, or why they are not known; exactly one is not null. Immutable. */
public record ConfigAnswer(
        @Nullable TopicConfigs configs, @Nullable ConfigRefusal refusal) {}
