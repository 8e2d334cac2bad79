// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MovedClientsTest {
    @ParameterizedTest
    @CsvSource({
        "EXTERNAL, ada, shop, true",
        "INTERNAL, app, shop, true",
        "EXTERNAL, ada, , true",
        "INTERNAL, ada, shop, false",
        "OTHER, ada, shop, false",
        "TIERED, ada, adminclient-1, false",
        "EXTERNAL, app, __remote_log_metadata_client_1_producer, false",
        "OTHER, payroll, shop, false",
        "PAYROLL, ada, shop, false",
        "EXTERNAL, app, kmirrord-west, false",
        "EXTERNAL, app, kmirrord-mirrorctl, false"
    })
    void theInterBrokerListenerAndOwnClientsAreNotMoved(
            String listener, String user, @Nullable String clientId, boolean moved) {
        RequestContext context = request(listener, new KafkaPrincipal("User", user), clientId);
        Set<String> stored = Set.of("EXTERNAL", "INTERNAL", "TIERED", "PAYROLL", "User:app", "User:payroll");
        MovableClients allowed = MovableClients.parse("*ternal, TIERED, User:a*");
        assertThat(MovedClients.isMoved(context, stored, List.of("INTERNAL", "TIERED"), allowed))
                .isEqualTo(moved);
    }

    private static RequestContext request(String listener, KafkaPrincipal principal, @Nullable String clientId) {
        return new RequestContext(
                new RequestHeader(ApiKeys.METADATA, (short) 13, clientId, 1),
                "1",
                InetAddress.getLoopbackAddress(),
                principal,
                new ListenerName(listener),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
    }

    @ParameterizedTest
    @CsvSource({
        "User:app, *, true",
        "User:app, User:a*, true",
        "User:app, User:payroll, false",
        "Group:app, *, false",
        "Tenant(User:app), *, true",
        "Tenant(User:app), User:*, false"
    })
    void aCustomPrincipalIsMovedByTypeAndNameAndByTheFormOfEarlierBridges(
            String stored, String allowed, boolean moved) {
        KafkaPrincipal custom = new KafkaPrincipal("User", "app") {
            @Override
            public String toString() {
                return "Tenant(" + super.toString() + ")";
            }
        };
        assertThat(MovedClients.isMoved(
                        request("EXTERNAL", custom, "shop"), Set.of(stored), List.of(), MovableClients.parse(allowed)))
                .isEqualTo(moved);
    }

    @Test
    void requestsOfReplicationAndOfCoordinatorsAreNeverRejected() {
        assertThat(Stream.of(
                        ApiKeys.FETCH,
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        ApiKeys.WRITE_TXN_MARKERS,
                        ApiKeys.ADD_PARTITIONS_TO_TXN))
                .noneMatch(key -> MovedClients.isRejected(key, key.latestVersion()));
        assertThat(MovedClients.isRejected(ApiKeys.ADD_PARTITIONS_TO_TXN, (short) 3))
                .isTrue();
    }

    @Test
    void theOperatorLimitsWhatMayBeMoved() {
        MovableClients allowed = MovableClients.parse("external,User:CN=orders%2COU=shop");
        assertThatCode(() -> allowed.check(List.of("EXTERNAL", "User:CN=orders,OU=shop")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> allowed.check(List.of("EXTERNAL", "User:cn=orders,OU=shop")))
                .isInstanceOfSatisfying(
                        BridgeException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_REQUEST));
        assertThat(MovableClients.parse("").allows("EXTERNAL")).isFalse();
        assertThat(OperationSettings.of(Map.of()).moves().allows("User:payroll"))
                .isTrue();
    }
}
