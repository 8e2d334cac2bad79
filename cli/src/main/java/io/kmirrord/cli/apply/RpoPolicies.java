// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.mirror.PrefixedPatterns;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.RpoPolicy.Rule;
import io.kmirrord.statetopic.RpoRules;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses and edits the RPO policies of mirrors. Pure. */
public final class RpoPolicies {
    /** In place of a limit. */
    public static final String NONE = "none";

    private static final String ALL = ".*";

    /** Enough for a rule for each of {@link Limit#MAX_TOPICS} topics, and for a reversal that joins two policies in one record. */
    private static final int MAX_BYTES = 400_000;

    private RpoPolicies() {}

    /** Throws BAD_SETTINGS if a mirror's policy would grow beyond its limit. One that is already stored stays valid. */
    public static void requireSize(String mirror, RpoPolicy present, RpoPolicy next) {
        long bytes = RecordSize.of(next.record(mirror));
        boolean grows = next.rules().size() > present.rules().size()
                || !patterns(present).containsAll(patterns(next));
        if (bytes > MAX_BYTES && grows) {
            throw CliError.BAD_SETTINGS.withRemedy(
                    "replace the rules for single topics with patterns",
                    mirror,
                    " its RPO policy would take " + bytes + " bytes; accepted: up to " + MAX_BYTES);
        }
    }

    private static Set<String> patterns(RpoPolicy policy) {
        return policy.rules().stream().map(Rule::pattern).collect(Collectors.toSet());
    }

    /**
     * Returns a rule for all topics.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_DURATION, BAD_RPO, BAD_RELEASE
     */
    public static Rule rule(String max, Optional<String> releaseAfter) {
        long maxMs = max.matches("0+(ms|[smhd])?") ? 0 : Durations.parse(max).toMillis();
        if (!Limit.isAccepted(maxMs) || maxMs % 1_000 != 0) {
            throw CliError.BAD_RPO.with(max);
        }
        long afterMs =
                releaseAfter.map(text -> Durations.parse(text).toMillis()).orElse(0L);
        if (releaseAfter.isPresent()
                && (afterMs < Limit.LOWEST_RELEASE_MS || afterMs > Limit.HIGHEST_MS || afterMs % 1_000 != 0)) {
            throw CliError.BAD_RELEASE.with(releaseAfter.get());
        }
        return new Rule(ALL, maxMs, afterMs);
    }

    /** Returns a duration of a rule as it is written. */
    public static String text(long ms) {
        return ms < 0 ? NONE : ms / 1_000 + "s";
    }

    /** Returns a policy in one line. */
    public static String text(RpoPolicy policy) {
        return policy.rules().isEmpty()
                ? NONE
                : policy.rules().stream()
                        .map(rule -> rule.pattern() + " " + text(rule.maxMs())
                                + (rule.releaseAfterMs() > 0
                                        ? " (released after " + text(rule.releaseAfterMs()) + ")"
                                        : ""))
                        .collect(Collectors.joining(", "));
    }

    /** Returns the policy after {@code rpo set}; no patterns mean all topics. */
    public static RpoPolicy set(RpoPolicy policy, TopicPatterns patterns, Rule limit) {
        List<Rule> rules = without(policy, patterns);
        (patterns.isEmpty() ? List.of(ALL) : patterns.texts())
                .forEach(pattern -> rules.add(limit.withPattern(pattern)));
        return new RpoPolicy(rules);
    }

    /** Returns the policy after {@code rpo release} of the topics that the patterns select. */
    public static RpoPolicy release(RpoPolicy policy, TopicPatterns patterns, Collection<String> topics) {
        List<Rule> rules = without(policy, patterns);
        List<String> exempt = new ArrayList<>(patterns.texts());
        exempt.removeAll(patterns.unmatchedBy(
                RpoRules.wanted(new RpoPolicy(rules), topics).keySet()));
        exempt.forEach(pattern -> rules.add(Rule.exempting(pattern)));
        return new RpoPolicy(rules.stream().dropWhile(rule -> rule.maxMs() < 0).toList());
    }

    private static List<Rule> without(RpoPolicy policy, TopicPatterns patterns) {
        List<Rule> rules = new ArrayList<>(policy.rules());
        rules.removeIf(rule -> patterns.isEmpty()
                || patterns.texts().contains(rule.pattern())
                || (Names.isTopic(rule.pattern()) && patterns.matches(rule.pattern())));
        return rules;
    }

    /**
     * Returns the policy of a reverse mirror. Its own rules win, so that a switchover in both directions restores its definition.
     *
     * @param back maps the names of the forward mirror's destination to those of the reverse mirror's
     * @param topics of the forward mirror; they replace a pattern that cannot be converted
     */
    public static RpoPolicy reversed(RpoPolicy forward, RpoPolicy own, TopicNames back, Collection<String> topics) {
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : forward.rules()) {
            PrefixedPatterns.toLocal(back, rule.pattern())
                    .map(Stream::of)
                    .orElseGet(() -> topics.stream()
                            .filter(Patterns.parse(List.of(rule.pattern()))::matches)
                            .flatMap(topic -> back.local(topic).stream()))
                    .filter(pattern ->
                            own.rules().stream().noneMatch(one -> one.pattern().equals(pattern)))
                    .forEach(pattern -> rules.add(rule.withPattern(pattern)));
        }
        rules.addAll(own.rules());
        RpoPolicy both = new RpoPolicy(rules);
        List<String> local =
                topics.stream().flatMap(topic -> back.local(topic).stream()).toList();
        return own.rules().isEmpty() || !RpoRules.wanted(both, local).equals(RpoRules.wanted(own, local)) ? both : own;
    }
}
