// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PredictionTest {
    private static final Console INCOMPLETE = new Console(7, "", "");

    private final List<String> violations = new ArrayList<>();

    private Prediction withFinding(String effect) {
        String plan =
                "{'blocked':{},'topics':['users'],'findings':[{'effect':'%s','scope':['orders']}]}".formatted(effect);
        return new Prediction("failover", new Console(0, plan.replace("'", "\""), ""), violations::add);
    }

    @Test
    void aFindingThatIsOnlyReportedPredictsSuccess() {
        withFinding("REPORTED").check(new Console(0, "", ""));
        withFinding("INCOMPLETE").check(INCOMPLETE);
        assertThat(violations).isEmpty();
        withFinding("REPORTED").check(INCOMPLETE);
        assertThat(violations).containsExactly("failover exits with 7, but its plan had no objection");
    }

    @Test
    void aFailbackObjectsOnlyToTheTopicsThatItWouldExclude() {
        String plan = "{'notes':['would leave out orders: west has 3 partitions','the reverse mirror excludes users']}";
        new Prediction("failback", new Console(0, plan.replace("'", "\""), ""), violations::add)
                .checkTopics(List.of("orders", "users"));
        assertThat(violations).singleElement().asString().contains("obstructed by users");
    }

    @Test
    void anObjectionToOneTopicPredictsNothingAboutAnother() {
        withFinding("BLOCKS").checkTopics(List.of("orders", "users"));
        assertThat(violations).singleElement().asString().contains("obstructed by users");
    }
}
