// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.it.claims.Damage.Harm;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A report that merely mentions a topic must not excuse its damage. */
final class DamageTest {
    @Test
    void aFindingExcusesOnlyItsKindOfDamageToItsTopics() throws IOException {
        assertThat(excusedBy("NOT_SYNCED", "RECORDS_REMOVED", "s.t1")).containsExactly(Harm.RECORDS_MISSING);
        assertThat(excusedBy("PARTITION_FAILED", "SOURCE_PARTITION_MISSING", "s.t1-2"))
                .containsExactly(Harm.WIDER);
        assertThat(excusedBy("NOT_SYNCED", "BREAKS_CLIENTS", "s.t1")).containsExactly(Harm.WRITE_REJECTED);
        assertThat(excusedBy("NOT_SYNCED", "RECORDS_REMOVED", "s.t2")).isEmpty();
    }

    @Test
    void theFindingsOfEveryDisasterExcuseNothing() throws IOException {
        assertThat(excusedBy("LAG_UNKNOWN", "", "s.t1-0")).isEmpty();
        assertThat(excusedBy("PARTITION_FAILED", "SOURCE_UNREACHABLE", "s.t1-0"))
                .isEmpty();
    }

    private static List<Harm> excusedBy(String code, String reason, String scope) throws IOException {
        JsonNode report = new ObjectMapper().readTree("""
                {"partitions": [{"topic": "s.t1", "arrived": "YES"}], "findings": [{"code": "%s", "reason": "%s", "scope": ["%s"]}]}
                """.formatted(code, reason, scope));
        return Stream.of(Harm.values())
                .filter(harm -> new Damage("s.t1", harm, "").isNamedIn(report))
                .toList();
    }
}
