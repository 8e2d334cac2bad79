// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.mirror.CreatePlan;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reverses mirrors between two state topics in memory, whose coordinator follows the rules of a start. */
final class RoundTripTest {
    private static final Grantee CALLER = new Grantee("User:ada", true, "east:9092");
    private final Cluster east = new Cluster("east");
    private final Cluster west = new Cluster("west");
    private final Set<String> topics = new TreeSet<>();
    private long now = 1;

    private final class Cluster {
        private final String name;
        private final StateView view = new StateView();
        private final Set<String> deleted = new TreeSet<>();
        private String prefix = "";

        Cluster(String name) {
            this.name = name;
        }

        Side side() {
            Map<String, DestinationTopic> existing = new HashMap<>();
            topics.forEach(topic -> existing.put(prefix + topic, Samples.facts(topic, 1)));
            existing.keySet().removeAll(deleted);
            return new Side(
                    name, name + "-id", MirrorSnapshot.of(view, view.mirrors()), Map.of(), existing, Set.of(), CALLER);
        }

        RecordValue.Mirror definition(String mirror) {
            return view.mirror(mirror).orElseThrow();
        }

        /** Returns the definition without its time. */
        List<Object> content(String mirror) {
            RecordValue.Mirror one = definition(mirror);
            return List.of(one.config(), one.includes(), one.excludes(), one.started());
        }

        void create(String mirror, Cluster source, Map<String, String> settings, String... includes) {
            Map<String, String> config = new HashMap<>(settings);
            config.put("source.profile", source.name);
            TopicPatterns patterns = Patterns.parse(List.of(includes));
            apply(new CreatePlan(mirror, config, patterns, Patterns.parse(List.of())).decide(view, stamp()));
            start(mirror, source, patterns, List.of());
        }

        void apply(Plan plan) {
            plan.records().forEach(view::apply);
        }

        void start(String mirror, Cluster source, TopicPatterns includes, List<String> excludes) {
            RecordValue.Mirror before = definition(mirror);
            Map<String, StateView.DesiredTopic> own = view.topics(mirror);
            boolean over = own.values().stream().allMatch(topic -> topic.state() == Desired.STOPPED);
            RecordValue.Mirror after = new RecordValue.Mirror(
                    before.config(),
                    union(before.includes(), includes.texts()),
                    union(before.excludes(), excludes),
                    union(over ? List.of() : before.started(), includes.texts()),
                    source.name + "-id",
                    before.sinceGeneration(),
                    false,
                    ++now,
                    before.edition());
            view.apply(new StateRecord(new RecordKey.Mirror(mirror, view.revision(mirror) + 1, "start"), after));
            TopicPatterns excluded = Patterns.parse(after.excludes());
            topics.stream()
                    .filter(topic -> !source.deleted.contains(source.prefix + topic))
                    .filter(topic -> includes.matches(prefix + topic) && !excluded.matches(prefix + topic))
                    .forEach(topic -> desire(mirror, topic, Desired.MIRRORING));
        }

        void desire(String mirror, String topic, Desired desired) {
            view.apply(new StateRecord(
                    new RecordKey.MirrorTopic(mirror, prefix + topic, ++now, 0, "op"),
                    StateValues.topic(Samples.id(topic), desired, false, false, now)));
        }
    }

    private static List<String> union(List<String> one, List<String> two) {
        return Stream.concat(one.stream(), two.stream()).distinct().toList();
    }

    private Stamp stamp() {
        return new Stamp("op-" + ++now, now, new Operator("ada", "console-1", "0.1.0"));
    }

    private ReverseMirror plan(Cluster active, Cluster returned, String... selected) {
        List<String> names =
                Stream.of(selected).map(topic -> active.prefix + topic).toList();
        return ReverseMirror.of(
                Direction.afterSwitchover(active.side(), returned.side(), names), active.name, CliError.NO_SWITCHOVER);
    }

    /** Returns the name of the reverse mirror. */
    private String reverse(Cluster active, String mirror, Cluster returned, String... selected) {
        Stream.of(selected).forEach(topic -> active.desire(mirror, topic, Desired.STOPPED));
        ReverseMirror reverse = plan(active, returned, selected);
        reverse.create().ifPresent(create -> returned.apply(create.decide(returned.view, stamp())));
        returned.start(
                reverse.name(), active, reverse.includes(), reverse.excludes().texts());
        returned.apply(reverse.restore().decide(returned.view, stamp()));
        return reverse.name();
    }

    private void createTwoMirrors() {
        topics.addAll(List.of("a-1", "b-1"));
        east.create("a", west, Map.of("groups.include", "a"), "a-.*");
        east.create("b", west, Map.of("groups.include", "b"), "b-.*");
    }

    @Test
    void eachMirrorHasItsOwnReverseAndIsUnchangedAfterARoundTrip() {
        createTwoMirrors();
        List<Object> before = List.of(east.content("a"), east.content("b"));
        for (int trip = 0; trip < 2; trip++) {
            assertThat(reverse(east, "a", west, "a-1")).isEqualTo("east");
            assertThat(reverse(east, "b", west, "b-1")).isEqualTo("east-b");
            assertThat(west.definition("east-b").config()).containsEntry("groups.include", "b");
            assertThat(west.definition("east").started()).containsExactly("a-.*");
            assertThat(reverse(west, "east-b", east, "b-1")).isEqualTo("b");
            assertThat(reverse(west, "east", east, "a-1")).isEqualTo("a");
            assertThat(List.of(east.content("a"), east.content("b"))).isEqualTo(before);
        }
    }

    @Test
    void aReplacedTopicIsNeverToBeDeletedOnTheClusterThatIsStillTheSource() {
        createTwoMirrors();
        Map<String, DestinationTopic> replaced = Map.of("a-1", Samples.facts("another", 1));
        Side destination = new Side("east", "east-id", east.side().mirrors(), Map.of(), replaced, Set.of(), CALLER);
        Side source = new Side("west", "west-id", List.of(), Map.of(), replaced, Set.of(), CALLER);
        assertThat(List.of(
                        Direction.afterSwitchover(destination, west.side(), List.of("a-1")),
                        Direction.afterSwitchover(east.side(), source, List.of("a-1"))))
                .allSatisfy(direction -> assertThat(direction.leftOut().get(0).remedy())
                        .contains("delete it on east")
                        .doesNotContain("west"));
    }

    @Test
    void aReplacedTopicThatWasStoppedEarlierIsNotToBeDeletedEither() {
        topics.add("a-2");
        createTwoMirrors();
        east.desire("a", "a-1", Desired.STOPPED);
        Side destination = new Side(
                "east",
                "east-id",
                east.side().mirrors(),
                Map.of(),
                Map.of("a-1", Samples.facts("another", 1)),
                Set.of(),
                CALLER);
        assertThat(Direction.afterSwitchover(destination, west.side(), List.of("a-1"))
                        .leftOut()
                        .get(0)
                        .remedy())
                .contains("its applications do not use")
                .doesNotContain("west");
    }

    @Test
    void theMirrorOfAnInterruptedRunIsNotTakenByAnother() {
        createTwoMirrors();
        west.apply(plan(east, west, "a-1").create().orElseThrow().decide(west.view, stamp()));
        west.apply(plan(east, west, "b-1").create().orElseThrow().decide(west.view, stamp()));
        assertThat(reverse(east, "b", west, "b-1")).isEqualTo("east-b");
        assertThat(reverse(east, "a", west, "a-1")).isEqualTo("east");
    }

    @Test
    void aMirrorThatAlreadyRunsInTheOtherDirectionIsLeftAlone() {
        topics.addAll(List.of("a-1", "reports"));
        east.create("west", west, Map.of(), "a-.*");
        west.create("east", east, Map.of(), "reports");
        List<Object> before = west.content("east");
        assertThat(reverse(east, "west", west, "a-1")).isEqualTo("east-west");
        assertThat(west.content("east")).isEqualTo(before);
    }

    @Test
    void topicsThatMoveOneByOneKeepThePatternsAndTheAwaitedNames() {
        topics.addAll(List.of("a-1", "a-2"));
        east.create("west", west, Map.of(), "a-.*", "later");
        List<Object> before = east.content("west");
        reverse(east, "west", west, "a-1");
        assertThat(west.definition("east").started()).containsExactly("a-1");
        reverse(east, "west", west, "a-2");
        assertThat(west.definition("east").started()).contains("a-.*", "later");
        reverse(west, "east", east, "a-2");
        assertThat(east.definition("west").started()).isEmpty();
        reverse(west, "east", east, "a-1");
        assertThat(east.content("west")).isEqualTo(before);
    }

    @Test
    void aTopicThatTheSourceDeletedDoesNotHoldThePatternsBack() {
        topics.addAll(List.of("a-1", "a-2"));
        east.create("west", west, Map.of(), "a-.*");
        east.desire("west", "a-2", Desired.STOPPED);
        assertThat(plan(east, west, "a-1").notes())
                .as("while it can still move")
                .singleElement()
                .asString()
                .endsWith("a-2");

        west.deleted.add("a-2");
        reverse(east, "west", west, "a-1");
        assertThat(west.definition("east").started()).containsExactly("a-.*");
    }

    private void retire(Cluster destination, String mirror, String topic) {
        destination.desire(mirror, topic, Desired.STOPPED);
        Stream.of(west, east).forEach(cluster -> cluster.deleted.add(cluster.prefix + topic));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "west."})
    void aTopicThatWasDeletedBeforeTheRoundTripIsNotExcludedAfterIt(String prefix) {
        topics.addAll(List.of("a-1", "a-2"));
        east.prefix = prefix;
        east.create("west", west, prefix.isEmpty() ? Map.of() : Map.of("topic.prefix", prefix), ".*");
        retire(east, "west", "a-2");
        List<Object> before = east.content("west");
        reverse(east, "west", west, "a-1");
        reverse(west, "east", east, "a-1");
        assertThat(east.content("west")).isEqualTo(before);
    }

    @Test
    void aTopicThatOnlyTheReverseMirrorHadIsNotExcludedByTheNextRoundTrip() {
        topics.add("a-1");
        east.create("west", west, Map.of(), "a-.*");
        reverse(east, "west", west, "a-1");
        topics.add("a-2");
        retire(west, "east", "a-2");
        List<Object> before = List.of(east.content("west"), west.content("east"));
        reverse(west, "east", east, "a-1");
        reverse(east, "west", west, "a-1");
        reverse(west, "east", east, "a-1");
        assertThat(List.of(east.content("west"), west.content("east"))).isEqualTo(before);
    }

    @Test
    void aMergedMirrorOfAnEarlierReleaseIsSplit() {
        createTwoMirrors();
        List<Object> before = List.of(east.content("a"), east.content("b"));
        east.desire("a", "a-1", Desired.STOPPED);
        east.desire("b", "b-1", Desired.STOPPED);
        west.create("east", east, Map.of("groups.include", "a"), "a-.*", "b-.*");
        assertThat(reverse(west, "east", east, "a-1")).isEqualTo("a");
        assertThat(reverse(west, "east", east, "b-1")).isEqualTo("b");
        assertThat(List.of(east.content("a"), east.content("b"))).isEqualTo(before);
        assertThat(reverse(east, "b", west, "b-1")).isEqualTo("east-b");
    }

    @Test
    void aPrefixedPatternKeepsItsSpelling() {
        topics.add("a-1");
        east.prefix = "west.";
        east.create("west", west, Map.of("topic.prefix", "west."), ".*");
        List<Object> before = east.content("west");
        reverse(east, "west", west, "a-1");
        reverse(west, "east", east, "a-1");
        assertThat(east.content("west")).isEqualTo(before);
    }

    @Test
    void aTopicThatMovedToAnotherMirrorIsNotReversedWithItsFormerMirror() {
        createTwoMirrors();
        topics.add("a-2");
        east.desire("a", "a-2", Desired.STOPPED);
        east.desire("b", "a-2", Desired.MIRRORING);
        reverse(east, "a", west, "a-1");
        assertThat(west.definition("east").started()).containsExactly("a-.*");
        assertThat(west.view.topics("east")).containsOnlyKeys("a-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicThatMissedTheLastReversalIsNeverExcludedSilently(boolean onBothClusters) {
        topics.addAll(List.of("a-1", "a-2"));
        east.create("west", west, Map.of(), "a-.*");
        retire(east, "west", "a-2");
        reverse(east, "west", west, "a-1");
        west.deleted.clear();
        if (onBothClusters) {
            east.deleted.clear();
        }
        ReverseMirror back = plan(west, east, "a-1");
        assertThat(back.includes().matches("a-2")).isTrue();
        assertThat(back.excludes().matches("a-2")).isEqualTo(onBothClusters);
        assertThat(back.notes().toString().contains("writable on both clusters: a-2;"))
                .isEqualTo(onBothClusters);
        reverse(west, "east", east, "a-1");
        assertThat(plan(west, east, "a-1").notes().toString().contains("writable on both clusters: a-2;"))
                .as("when the command is repeated")
                .isEqualTo(onBothClusters);
    }

    @Test
    void theOrderOfTheReversalsDoesNotChooseTheNames() {
        topics.addAll(List.of("a-1", "b-1"));
        east.create("b", west, Map.of(), "b-.*");
        east.create("a", west, Map.of(), "a-.*");
        assertThat(reverse(east, "a", west, "a-1")).isEqualTo("east-a");
        assertThat(reverse(east, "b", west, "b-1")).isEqualTo("east");
    }

    @Test
    void theMirrorsThatAreNamedAfterTheClustersFormAPair() {
        topics.addAll(List.of("payments", "orders"));
        east.create("payments", west, Map.of(), "payments");
        east.create("west", west, Map.of(), "orders");
        assertThat(reverse(east, "payments", west, "payments")).isEqualTo("east-payments");
        assertThat(reverse(east, "west", west, "orders")).isEqualTo("east");
    }

    @Test
    void aMirrorWithALongNameDoesNotTakeThePlainOne() {
        topics.addAll(List.of("a-1", "b-1"));
        String longest = "b".repeat(100);
        east.create("a", west, Map.of(), "a-.*");
        east.create(longest, west, Map.of(), "b-.*");
        assertThat(reverse(east, longest, west, "b-1")).matches("east-b{86}-[0-9a-f]{8}");
        assertThat(reverse(east, "a", west, "a-1")).isEqualTo("east");
    }

    @ParameterizedTest
    @CsvSource({"0,1", "1,1", "2,2"})
    void theReverseMirrorDefaultsToRoundsOnlyIfTheForwardMirrorUsesThem(int forward, int expected) {
        topics.add("a-1");
        TopicPatterns includes = Patterns.parse(List.of("a-.*"));
        east.apply(new CreatePlan("a", Map.of("source.profile", "west"), includes, Patterns.parse(List.of()), forward)
                .decide(east.view, stamp()));
        east.start("a", west, includes, List.of());

        RecordValue.Mirror reverse = west.definition(reverse(east, "a", west, "a-1"));

        assertThat(reverse.edition()).isEqualTo(expected);
        assertThat(reverse.config()).doesNotContainKey("fetch.interval.ms");
    }

    @Test
    void namesThatDoNotFitIntoTheReverseMirrorAreRejectedByThePlan() {
        IntStream.range(0, 2_000).forEach(n -> topics.add(n + "t".repeat(240)));
        east.create("dr", west, Map.of(), ".*");
        String[] all = topics.toArray(String[]::new);
        assertThat(plan(east, west, all).includes().texts()).containsExactly(".*");
        assertThatThrownBy(() -> plan(east, west, Arrays.copyOf(all, 1_999)))
                .hasMessageContaining("the definition of the reverse mirror would take");
    }
}
