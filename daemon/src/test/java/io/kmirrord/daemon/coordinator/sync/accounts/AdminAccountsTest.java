// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

final class AdminAccountsTest {

    @Test
    void theOwnUserIsTheOneThatAuthenticatesWithScram() {
        String jaas =
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"a b\" password=\"c\";";
        assertThat(AdminAccounts.userOf(Map.of("sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config", jaas)))
                .contains("a b");
        assertThat(AdminAccounts.userOf(Map.of())).isEmpty();
    }

    @Test
    void anEntityIsNamedInTheOrderOfKafkasToolsAndDefaultsAreShown() {
        Map<String, String> parts = new HashMap<>();
        parts.put(ClientQuotaEntity.CLIENT_ID, null);
        parts.put(ClientQuotaEntity.USER, "ada");
        parts.put("later", "x");
        assertThat(AdminAccounts.name(new ClientQuotaEntity(parts))).isEqualTo("user=ada,client-id=<default>,later=x");
        assertThat(AdminAccounts.name(new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "10.0.0.1"))))
                .isEqualTo("ip=10.0.0.1");
    }
}
