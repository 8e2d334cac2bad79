// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Matches the rules of an {@link RpoPolicy} with topics. Pure. */
public final class RpoRules {
    private RpoRules() {}

    /** Returns the rule of each running topic that should have a limit. To be called on the view's thread. */
    public static Map<String, RpoPolicy.Rule> wanted(StateView view, String mirror) {
        RpoPolicy policy = RpoPolicy.of(view, mirror);
        return policy.rules().isEmpty()
                ? Map.of()
                : wanted(
                        policy,
                        view.topics(mirror).values().stream()
                                .filter(topic -> topic.state() != Desired.STOPPED)
                                .map(StateView.DesiredTopic::topic)
                                .toList());
    }

    /** Returns the rule of each of some topics that should have a limit, in order. */
    public static Map<String, RpoPolicy.Rule> wanted(RpoPolicy policy, Collection<String> topics) {
        Map<String, RpoPolicy.Rule> rules = new TreeMap<>();
        policy.rules()
                .forEach(rule ->
                        topics.stream().filter(matcher(rule.pattern())).forEach(topic -> rules.put(topic, rule)));
        rules.values().removeIf(rule -> rule.maxMs() < 0);
        return rules;
    }

    private static Predicate<String> matcher(String pattern) {
        try {
            return TopicPatterns.parse(List.of(pattern))::matches;
        } catch (BadPatternException e) {
            // No command stores such a pattern. It must neither fail a failover nor give unknown topics a limit.
            return topic -> false;
        }
    }
}
