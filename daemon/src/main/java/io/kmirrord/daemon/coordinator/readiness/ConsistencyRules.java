// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.statetopic.OrderAdvice;
import io.kmirrord.statetopic.TopicOrder;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Set;
import java.util.TreeSet;

/** Evaluates a declared order. A derived one is always complete. Pure. */
record ConsistencyRules(Reads reads) {
    ReadinessItem order() {
        MirrorSettings settings = reads.facts.settings();
        if (settings.order().equals(OrderSetting.NONE) || settings.consistentOff()) {
            return ReadinessItem.of(Risk.NONE);
        }
        // A topic that is stopped for a drill keeps its place in the order.
        Set<String> topics = new TreeSet<>(reads.facts.running());
        topics.addAll(reads.facts.stopped());
        TopicPatterns named = TopicPatterns.parse(settings.order().entries().stream()
                .filter(entry -> !entry.equals(OrderSetting.REST))
                .toList());
        return ReadinessItem.ifAny(
                Risk.ORDER_INCOMPLETE,
                new OrderAdvice(reads.calls.mirror(), settings, topics)
                        .recognized().stream()
                                .filter(topic -> !named.matches(topic))
                                .toList(),
                new TopicOrder(settings.order()).unmatchedBy(topics));
    }
}
