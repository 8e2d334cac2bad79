// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Forged records with which a client that had only WRITE permission on the state topic could once control a cluster. Each is rejected, and
 * every daemon logs the rejection ({@link SkippedRecords}).
 */
final class ForgedRecordsTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final String MIRROR =
            "{'type':'Mirror','v':1,'config':{},'includes':[],'excludes':[],'sourceClusterId':null,'sinceGeneration':1,"
                    + "'deleted':false,'atMs':1}";

    private final StateCodec codec = new StateCodec();
    private final RecordIntake intake = new RecordIntake();

    private void take(int partition, byte[] key, byte[] value) {
        intake.take(List.of(new ConsumerRecord<>(
                "__mirror_state",
                partition,
                0,
                NOW,
                TimestampType.LOG_APPEND_TIME,
                key.length,
                value.length,
                key,
                value,
                new RecordHeaders(),
                Optional.empty())));
    }

    private String refusal(String key, String value) {
        StateRecord west = new StateRecord(
                new RecordKey.Mirror("west", 1, "op"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), null, 1, false, 1));
        take(StatePartitions.of("west"), codec.encode(west.key()), Objects.requireNonNull(codec.encode(west.value())));
        take(7, bytes(key), bytes(value));
        assertThat(intake.view().records()).containsExactly(west);
        assertThat(intake.view().mirrors()).containsExactly("west");
        assertThat(intake.skipped().texts()).hasSize(1);
        return intake.skipped().texts().get(0);
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    /** The first broke list, failover and every daemon; the third escaped the salvage directory. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'mirror':'x','revision':1,'operationId':null | operationId is null",
                "'mirror':null,'revision':1,'operationId':'o' | mirror is null",
                "'mirror':'../../pwned','revision':1,'operationId':'o' | mirror is '../../pwned'; accepted: a mirror's name",
                "'mirror':'a;b','revision':1,'operationId':'o' | mirror is 'a;b'; accepted: a mirror's name"
            })
    void forgedMirrorRecordsAreRejected(String key, String why) {
        assertThat(refusal("{'type':'Mirror','v':1," + key + "}", MIRROR)).contains(why);
    }

    @Test
    void aTopicWithoutANameIsRejected() {
        assertThat(refusal(
                        "{'type':'MirrorTopic','v':1,'mirror':'x','topic':null,'generation':1,'revision':0,'operationId':'o'}",
                        "{'type':'MirrorTopic','v':1,'topicId':null,'desired':'MIRRORING','overwriteLocal':true,"
                                + "'confirmCut':true,'atMs':1}"))
                .contains("topic is null");
    }

    /** No request in this topic moves a fence. */
    @Test
    void aFenceOfAMirrorWithoutANameIsRejected() {
        assertThat(refusal(
                        "{'type':'Request','v':1,'mirror':'a;b','requestId':'r1'}",
                        "{'type':'FenceRequest','v':1,'topic':'orders','generation':5,"
                                + "'topicId':'01234567-89ab-cdef-0123-456789abcdef','phase':'PREPARING',"
                                + "'expiresMs':9000000000000}"))
                .contains("mirror is 'a;b'");
    }

    @Test
    void aHeartbeatThatCannotBeSupersededIsRejected() {
        assertThat(refusal(
                        "{'type':'Heartbeat','v':1,'nodeId':7}",
                        "{'type':'Heartbeat','v':1,'beat':9223372036854775807,'host':'h','daemonVersion':'1',"
                                + "'bridgeLinked':true,'atMs':1}"))
                .contains("beat is");
    }

    /** Such a claim made a daemon remove an operator's ALTER permission on the cluster. */
    @Test
    void aClaimToHaveAddedClusterAclsIsRejected() {
        assertThat(refusal(
                        "{'type':'AclSync','v':1,'mirror':'x','sinceGeneration':1,'resourceType':'CLUSTER',"
                                + "'patternType':'LITERAL','resourceName':'kafka-cluster'}",
                        "{'type':'AclSync','v':1,'revision':1,'acls':[{'principal':'User:ops','host':'*',"
                                + "'operation':'ALTER','permission':'ALLOW'}],'atMs':1}"))
                .contains("resourceType is 'CLUSTER'; accepted: TOPIC, GROUP, TRANSACTIONAL_ID");
    }
}
