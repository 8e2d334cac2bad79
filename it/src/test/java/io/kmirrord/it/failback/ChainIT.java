// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clusters that mirror other clusters: chains, fan-out, fan-in, and both directions simultaneously. Three sites of one broker each. */
@Tag("failback")
class ChainIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Site a;
    private static Site b;
    private static Site c;

    @BeforeAll
    static void start() {
        a = site("a");
        b = site("b");
        c = site("c");
    }

    private static Site site(String name) {
        return CLUSTERS.manage(Site.start(CLUSTERS, name, KafkaCluster.builder().brokers(1)));
    }

    private static MirrorFixture mirror(String name, Site source, Site destination) {
        return MirrorFixture.between(CLUSTERS, name, source.cluster(), destination, Map.of());
    }

    private static void start(MirrorFixture mirror, String topic) {
        mirror.startTopics(List.of(topic));
        await(mirror, topic, StateName.MIRRORING);
    }

    private static void await(MirrorFixture mirror, String topic, StateName state) {
        mirror.mirrors().awaitState(mirror.mirror(), topic, 2, state, SOON);
    }

    private static void create(Site site, String topic) {
        Records.create(site.cluster(), topic, 2, 1);
        Records.write(site.cluster(), topic, 2, 200);
    }

    @Test
    void theMiddleOfAChainFailsOver() {
        create(a, "chain");
        MirrorFixture ab = mirror("chain-a-b", a, b);
        MirrorFixture bc = mirror("chain-b-c", b, c);
        start(ab, "chain");
        start(bc, "chain");
        Records.write(a.cluster(), "chain", 2, 100);
        ab.awaitMirrored(List.of("chain"));
        ab.mirrors().request(ab.mirror(), List.of("chain"), Desired.STOPPED);
        await(ab, "chain", StateName.STOPPED);
        Records.write(b.cluster(), "chain", 2, 100);
        new Equality(bc).require(List.of("chain"));
        await(bc, "chain", StateName.MIRRORING);
    }

    @Test
    void fanOutFanInAndBothDirectionsOnSeparateTopics() {
        create(a, "of-a");
        create(b, "of-b");
        MirrorFixture ab = mirror("fan-a-b", a, b);
        MirrorFixture ac = mirror("fan-a-c", a, c);
        MirrorFixture bc = mirror("fan-b-c", b, c);
        MirrorFixture ba = mirror("fan-b-a", b, a);
        start(ab, "of-a");
        start(ac, "of-a");
        start(bc, "of-b");
        start(ba, "of-b");
        Records.write(a.cluster(), "of-a", 2, 100);
        Records.write(b.cluster(), "of-b", 2, 100);
        new Equality(ab).require(List.of("of-a"));
        new Equality(ac).require(List.of("of-a"));
        new Equality(bc).require(List.of("of-b"));
        new Equality(ba).require(List.of("of-b"));
    }

    @Test
    void aLoopOfTwoIsRejectedWithTheNamesOfTheMirrors() {
        create(a, "loop");
        MirrorFixture ab = mirror("loop-a-b", a, b);
        MirrorFixture ba = mirror("loop-b-a", b, a);
        start(ab, "loop");
        assertThat(rejection(ba, "loop", RefusalCode.MIRROR_LOOP)).contains("loop-a-b");
        // Nothing was fenced or truncated, so applications continue.
        Records.write(a.cluster(), new TopicPartition("loop", 0), 10, 100);
        ab.awaitMirrored(List.of("loop"));
    }

    @Test
    void aRingOfThreeIsRejectedWithTheNamesOfTheMirrors() {
        create(a, "ring");
        MirrorFixture ab = mirror("ring-a-b", a, b);
        MirrorFixture bc = mirror("ring-b-c", b, c);
        MirrorFixture ca = mirror("ring-c-a", c, a);
        start(ab, "ring");
        start(bc, "ring");
        new Equality(bc).require(List.of("ring"));
        assertThat(Poll.until(SOON, () -> !lineage(bc, "ring").isEmpty())).isTrue();
        assertThat(rejection(ca, "ring", RefusalCode.MIRROR_LOOP)).contains("ring-a-b", "ring-b-c");
        // Nothing was fenced or truncated, so applications continue.
        Records.write(a.cluster(), "ring", 2, 100);
        new Equality(bc).require(List.of("ring"));
        // Stopping any one mirror breaks the ring.
        ab.mirrors().request(ab.mirror(), List.of("ring"), Desired.STOPPED);
        await(ab, "ring", StateName.STOPPED);
        assertThat(Poll.until(SOON, () -> lineage(bc, "ring").isEmpty())).isTrue();
        // Emptying the former source still needs consent, because it was never a mirror topic.
        assertThat(rejection(ca, "ring", RefusalCode.LOCAL_RECORDS)).contains("--overwrite-local");
        Records.write(a.cluster(), "ring", 2, 1);
    }

    private static String rejection(MirrorFixture mirror, String topic, RefusalCode code) {
        RecordValue.Outcome outcome = mirror.mirrors().start(mirror.mirror(), List.of(topic), false);
        assertThat(outcome.details()).as(outcome.message()).containsEntry("code", code.name());
        return outcome.message();
    }

    private static List<Hop> lineage(MirrorFixture mirror, String topic) {
        return mirror.mirrors()
                .topic()
                .read(view -> Optional.ofNullable(view.lineages(mirror.mirror()).get(topic))
                        .map(RecordValue.Lineage::hops)
                        .orElse(List.of()))
                .join();
    }
}
