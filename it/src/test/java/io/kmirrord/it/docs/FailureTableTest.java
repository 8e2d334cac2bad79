// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** This test generates the guide's table. */
final class FailureTableTest {
    @Test
    void theGuideListsEveryCode() throws IOException {
        StringBuilder rows =
                new StringBuilder("| code | retried automatically | meaning | what to do |\n|---|---|---|---|\n");
        for (FailureCode code : FailureCode.values()) {
            rows.append("| %s | %s | %s | %s |%n"
                    .formatted(code, code.retryable() ? "yes" : "no", code.meaning(), code.remedy()));
        }
        Golden.checkPart(
                Path.of("..", "docs", "reference", "failure-codes.md"),
                "<!-- generated from FailureCode.java: run FailureTableTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated table -->\n",
                rows.toString());
    }

    @Test
    void theReferenceListsEveryReason() throws IOException {
        StringBuilder rows = new StringBuilder("| reason | meaning | what to do |\n|---|---|---|\n");
        for (RefusalCode code : RefusalCode.values()) {
            rows.append("| %s | %s | %s |%n".formatted(code, code.meaning(), code.remedy()));
        }
        Golden.checkPart(
                Path.of("..", "docs", "reference", "reasons.md"),
                "<!-- generated from RefusalCode.java: run FailureTableTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated table -->\n",
                rows.toString());
    }
}
