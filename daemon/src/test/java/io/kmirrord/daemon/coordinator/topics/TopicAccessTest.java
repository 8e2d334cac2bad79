// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.fake.FakeAcls.acl;
import static io.kmirrord.daemon.fake.FakeAcls.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.SourceAccess;
import io.kmirrord.daemon.coordinator.job.SourceCalls;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source lets only alice read the topic a, and the destination allows everyone. */
final class TopicAccessTest {
    private static final UUID A = new UUID(1, 1);
    private static final AclBinding ALICE = read("a", "User:alice");
    private static final AclBinding NOT_BOB =
            acl(ResourceType.TOPIC, "a", "User:bob", AclOperation.READ, AclPermissionType.DENY);
    private static final AclRefusal NO_AUTHORIZER = new AclRefusal(AclRefusal.Kind.NO_AUTHORIZER, "none");

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));
    private final FakeAcls source = site.source.admin().fakeAcls();
    private int requests;

    @BeforeEach
    void define() {
        site.states.mirror("m", null, List.of(".*"), List.of());
        site.source.topic("a", A, 3);
        source.put(ALICE);
        site.acls.allowEveryone();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private RecordValue.Outcome start(boolean accept) {
        if (requests++ == 0) {
            site.destination.nodes(Set.of(1), Set.of(1));
            site.start();
        }
        site.topic.put(
                new RecordKey.Request("m", "r" + requests),
                new DaemonRequest.StartRequest(
                        List.of(),
                        List.of(),
                        100L + requests,
                        false,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        site.clock.get() + 600_000,
                        false,
                        false,
                        accept));
        RecordKey key = new RecordKey.RequestOutcome("m", "r" + requests);
        assertThat(Poll.until(
                        Duration.ofSeconds(30),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key)).orElseThrow();
    }

    private void mirrored() {
        site.states.desired("m", "a", A, 100, 0, Desired.MIRRORING);
        site.states.state("m", "a", A, 0, 100, StateName.MIRRORING);
    }

    private List<Skipped> check() {
        new AccessCheck(site.calls()).run();
        return site.topic.ask(view -> Stream.of("access", "restrictions")
                .flatMap(
                        subject -> Stream.ofNullable(view.newestSyncReports("m").get(subject)))
                .flatMap(report -> report.skipped().stream())
                .toList());
    }

    @Test
    void theAclsExistWhenTheTopicIsCreated() {
        List<Set<AclBinding>> atCreation = new CopyOnWriteArrayList<>();
        site.bridge.rule(request -> {
            if (request instanceof Request.CreateTopic) {
                atCreation.add(site.acls.present());
            }
            return site.controller.answer(request);
        });

        assertThat(start(false).done()).isTrue();

        assertThat(atCreation)
                .isNotEmpty()
                .allSatisfy(acls -> assertThat(acls).contains(ALICE, read("a", "User:kmirrord")));
    }

    @Test
    void aStartThatCannotRestrictNeedsAConsentWhichTheMirrorStores() {
        site.acls.refuse(NO_AUTHORIZER);

        RecordValue.Outcome rejected = start(false);

        assertThat(Rejection.of(rejected.details()).code()).isEqualTo("WIDER_ACCESS");
        assertThat(rejected.message()).contains("topic 'a'", "no authorizer", "--accept WIDER_ACCESS");
        assertThat(site.states.facts("m").own()).isEmpty();
        assertThat(start(true).done()).isTrue();
        assertThat(site.states.facts("m").definition().config()).containsEntry(AclSettings.WIDER_ACCESS, "true");
    }

    @Test
    void aStartWithoutThePermissionPrintsTheAcls() {
        site.acls.mayAlter(false);

        assertThat(start(false).message()).contains("--add --allow-principal User:alice --operation Read --topic a");
        assertThat(site.bridge.requests(Request.CreateTopic.class)).isEmpty();
    }

    @Test
    void aTopicWaitsForASourceThatDoesNotRespondButNotForOneThatHidesItsAcls() {
        source.fail(new TimeoutException("silent"));
        assertThat(start(false).done()).isFalse();
        assertThat(site.bridge.requests(Request.CreateTopic.class)).isEmpty();

        source.fail(null);
        source.refuse(new AclRefusal(AclRefusal.Kind.DENIED, "hosted"));
        assertThat(start(false).done()).isTrue();
        assertThat(site.acls.changes()).isEmpty();
    }

    @Test
    void aTopicIsNotCreatedIfItsAclsAreRejected() {
        site.acls.refuseChange(ALICE, new AclRefusal(AclRefusal.Kind.INVALID, "too many"));

        assertThat(start(false).message()).contains("too many");
        assertThat(site.bridge.requests(Request.CreateTopic.class)).isEmpty();
    }

    @Test
    void aRestartIsNeverRejected() {
        site.acls.refuse(NO_AUTHORIZER);
        site.states.desired("m", "a", A, 50, 1, Desired.STOPPED);

        RecordValue.Outcome outcome = start(false);

        assertThat(outcome.done()).as(outcome.message()).isTrue();
    }

    private StartAccess require(boolean ahead, Supplier<Set<String>> formerlyMirrored) {
        MirrorCalls calls = site.calls();
        MirrorFacts facts = site.states.facts("m");
        DaemonRequest.StartRequest request = new DaemonRequest.StartRequest(
                List.of(), List.of(), 100, false, false, 0, DaemonRequest.StartRequest.EARLIEST, 0);
        StartPlan plan = Objects.requireNonNull(StartPlan.of(
                        facts,
                        request,
                        StartScope.of(facts.definition(), request),
                        SourceTopics.of(calls.source().allTopics()),
                        site.destination.topics(Set.of("a", "old")),
                        Map.of(),
                        Set.of())
                .plan());
        FormerMirror former = new FormerMirror(Map.of(), false, Map.of(), Map.of());
        SourceAccess reversed = (SourceAccess) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SourceAccess.class},
                (_, method, arguments) -> method.getName().equals("formerMirrors")
                        ? formerlyMirrored.get().stream()
                                .filter(((Map<?, ?>) arguments[1])::containsKey)
                                .collect(Collectors.toMap(topic -> topic, _ -> former))
                        : method.invoke(site.source, arguments));
        MirrorCalls failback = new MirrorCalls(
                calls.parts(), calls.state(), new SourceCalls(reversed, calls.state()), calls.heartbeats());
        return StartAccess.require(failback, facts, plan, false, ahead);
    }

    private static Set<String> unreadable() {
        throw new NoAnswerException("the source's state topic cannot be read");
    }

    @Test
    void aFailbackAndItsCheckAlsoCreateATopicThatTheyCannotRestrict() {
        site.acls.refuse(NO_AUTHORIZER);
        site.source.topic("old", new UUID(2, 2), 1);
        site.destination.topic("old", new UUID(2, 2), 1);

        assertThat(require(false, () -> Set.of("old")).accepted()).isTrue();
        assertThat(require(false, TopicAccessTest::unreadable).accepted()).isTrue();
        assertThat(require(true, Set::of).accepted()).isTrue();
        assertThatThrownBy(() -> require(false, Set::of)).hasMessageContaining("topic 'a'");
    }

    @Test
    void aFailbackAndItsCheckRecreateTheirOnlyTopicButAFirstStartIsRejected() {
        site.acls.refuse(NO_AUTHORIZER);

        for (boolean ahead : List.of(false, true)) {
            assertThat(require(ahead, () -> Set.of("a")).accepted()).isTrue();
            assertThatThrownBy(() -> require(ahead, Set::of)).hasMessageContaining("topic 'a'");
            assertThatThrownBy(() -> require(ahead, TopicAccessTest::unreadable))
                    .hasMessageContaining("topic 'a'");
        }
    }

    @Test
    void discoverySkipsATopicThatItCannotRestrict() {
        site.acls.mayAlter(false);
        source.take(ALICE);
        assertThat(start(false).done()).isTrue();
        source.put(read("b", "User:alice"));
        site.source.topic("b", new UUID(2, 2), 1);
        site.topic.put(new RecordKey.Request("m", "sync"), new DaemonRequest.SyncRequest(site.clock.get() + 600_000));

        assertThat(Poll.until(
                        Duration.ofSeconds(30),
                        () -> site.states.facts("m").reports().values().stream()
                                .flatMap(report -> report.skipped().stream())
                                .anyMatch(item ->
                                        item.name().equals("b") && item.reason().equals("WIDER_ACCESS"))))
                .isTrue();
        assertThat(site.states.facts("m").own()).containsOnlyKeys("a");
    }

    @Test
    void anExistingTopicGetsAFindingInsteadOfAFirstAcl() {
        mirrored();

        assertThat(check())
                .singleElement()
                .satisfies(item -> assertThat(item.text()).contains("User:kmirrord", "User:alice"));
        assertThat(site.acls.changes()).isEmpty();

        site.states.configure("m", null, Map.of(AclSettings.WIDER_ACCESS, "true"), List.of(".*"));
        assertThat(check()).isEmpty();
    }

    @Test
    void aLaterDenyFollowsAndOnlyTheSyncRemovesIt() {
        mirrored();
        site.acls.put(read("*", "User:*"));
        source.put(NOT_BOB);
        assertThat(check()).isEmpty();
        assertThat(site.acls.present()).containsExactlyInAnyOrder(read("*", "User:*"), NOT_BOB);

        source.take(NOT_BOB);
        assertThat(check()).extracting(Skipped::reason).containsExactly("DENY_KEPT");
        assertThat(site.acls.present()).contains(NOT_BOB);

        site.states.configure(
                "m", null, Map.of("acls.sync.enabled", "true", "acls.include", "group;g;*;*;*"), List.of(".*"));
        assertThat(check()).isEmpty();
        assertThat(site.acls.present()).containsExactly(read("*", "User:*"));
    }

    @Test
    void aReaderThatTheSourceRevokesLosesItsCopiedAcl() {
        AclBinding carol = read("a", "User:carol");
        source.put(carol);
        TopicAccess.read(site.calls(), site.states.facts("m"), Set.of("a"), Set.of("a"))
                .orElseThrow()
                .restrict(_ -> true);
        mirrored();
        AclBinding local = read("a", "User:local");
        site.acls.put(local);

        source.take(carol);

        assertThat(check()).isEmpty();
        assertThat(site.acls.present()).contains(ALICE, local).doesNotContain(carol);
    }

    @Test
    void aRecoveredTopicIsRestrictedOnlyBeforeItExists() {
        RecoveredAccess service = new RecoveredAccess(site.calls().parts());
        site.acls.put(ALICE, read("b", "User:alice"));
        site.destination.topic("b.recovered", new UUID(3, 3), 1);

        assertThat(service.serve(new DaemonRequest.RestrictRecovered(1, "a", "User:r", 0))
                        .done())
                .isTrue();
        RecordValue.Outcome existing = service.serve(new DaemonRequest.RestrictRecovered(1, "b", "User:r", 0));

        assertThat(site.acls.present())
                .contains(read("a.recovered", "User:alice"))
                .doesNotContain(read("b.recovered", "User:alice"));
        assertThat(existing.done()).isFalse();
        assertThat(existing.message()).contains("--topic b.recovered");
    }
}
