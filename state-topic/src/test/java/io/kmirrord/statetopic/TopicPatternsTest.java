// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TopicPatternsTest {
    @ParameterizedTest
    @CsvSource({
        "orders, orders, true",
        "orders, orders2, false",
        "a.b, a.b, true",
        "a.b, axb, false",
        "a.*, axb, true",
        "(a|b), b, true",
        "rd, orders, false"
    })
    void aNameMatchesItselfAndAPatternMatchesWholeNames(String pattern, String topic, boolean matches) {
        assertThat(TopicPatterns.parse(List.of(pattern)).matches(topic)).isEqualTo(matches);
    }

    @Test
    void patternsThatMatchNothingAreReported() {
        var patterns = TopicPatterns.parse(List.of("a", "b.*", "c"));
        assertThat(patterns.unmatchedBy(Set.of("a", "bb"))).containsExactly("c");
        assertThat(patterns.literals()).containsExactly("a", "c");
    }

    @Test
    void anInvalidPatternIsReported() {
        assertThatThrownBy(() -> TopicPatterns.parse(List.of("b", "a(")))
                .isInstanceOfSatisfying(
                        BadPatternException.class,
                        refused -> assertThat(refused.pattern()).isEqualTo("a("))
                .hasMessageContaining("'a('")
                .hasMessageContaining("accepted: the name of a topic");
        assertThatThrownBy(() -> TopicPatterns.parse(List.of(" "))).hasMessageContaining("it is empty");
        // Would take exponential time in a backtracking engine.
        assertThatThrownBy(() -> TopicPatterns.parse(List.of("(a)\\1"))).isInstanceOf(BadPatternException.class);
    }

    /** Any principal with write access to the state topic can put such a pattern into a mirror's record; it must not crash a daemon. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "((a{1000}){1000}){1000}",
                "((a{0,999}){999,}){999}",
                "(a?){500}(a?){500}(a?){500}(a?){500}",
                "a{999999999}"
            })
    void aPatternThatWouldExhaustMemoryIsRejected(String pattern) {
        assertThatThrownBy(() -> TopicPatterns.parse(List.of(pattern)))
                .isInstanceOf(BadPatternException.class)
                .hasMessageContaining("multiply to more than the supported limit");
    }

    @Test
    void tooLongOrTooManyPatternsAreRejectedButManyNamesAreNot() {
        assertThatThrownBy(() -> TopicPatterns.parse(List.of("(".repeat(50_000) + ")".repeat(50_000))))
                .hasMessageContaining("it has 100000 characters, more than 1000");
        List<String> names = IntStream.range(0, 50_000).mapToObj(i -> "t" + i).toList();
        assertThat(TopicPatterns.parse(names).matches("t49999")).isTrue();
        assertThatThrownBy(() -> TopicPatterns.parse(
                        names.stream().map(name -> name + ".*").toList()))
                .hasMessageContaining("'t1000.*'")
                .hasMessageContaining("exceeds the limit of");
    }

    /** The largest accepted patterns fit the stack of any thread. */
    @Test
    void patternsWithCountsMatch() {
        assertThat(TopicPatterns.parse(List.of("[a-z]{3,5}-[0-9]{4}-[0-9]{2}")).matches("logs-2026-10"))
                .isTrue();
        assertThat(TopicPatterns.parse(List.of("(a?){999}")).matches("a".repeat(249)))
                .isTrue();
        assertThat(TopicPatterns.parse(List.of("(a?)".repeat(250))).matches("a".repeat(249)))
                .isTrue();
    }
}
