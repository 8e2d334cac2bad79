// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.fake.FakeCluster;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line and the API read one request, and each reports an error in its own terms. */
final class SharedRequestsTest extends ApiFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            failover west --exclude orders | KM1009: --exclude and a failover without --consistent | 'yes':true,'exclude':['orders'] | KM1040 | exclude requires consistent
            failover west --confirm-loss 0 --accept TORN_TRANSACTIONS | KM1009: TORN_TRANSACTIONS and --confirm-loss | 'yes':true,'confirmLoss':0,'accept':['TORN_TRANSACTIONS'] | KM1009 | TORN_TRANSACTIONS and confirmLoss
            failover west --consistent --degraded | KM1009: --consistent and --degraded | 'yes':true,'consistent':true,'degraded':true | KM1009 | consistent and degraded
            verify west --rate 1 | --rate 1 is out of range | 'rate':1 | KM1040 | rate 1 is out of range
            """)
    void bothRejectTheSameValues(String line, String usage, String fields, String number, String message) {
        String[] words = line.split(" ", -1);
        FakeCluster.Run run = cluster.run(words);
        Reply reply = send("admin", "POST mirrors/west/" + words[0] + " {" + fields + "}");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains(usage);
        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.text()).contains(number, message);
        assertThat(cluster.state.written()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            pause west --topics orders --dry-run --all | POST mirrors/west/pause {'topics':['orders'],'dryRun':true}
            failover west --drill --dry-run | POST mirrors/west/failover {'drill':true,'dryRun':true}
            config west --set on.gap=fail --add-topics a,b --dry-run | PATCH mirrors/west {'set':{'on.gap':'fail'},'addTopics':['a','b'],'dryRun':true}
            verify west --status --topics orders | GET mirrors/west/verify?topics=orders
            """)
    void bothReturnTheSameDocument(String line, String request) throws IOException {
        String printed = cluster.run((line + " -o json").split(" ", -1)).out();
        Reply reply = send("admin", request);

        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.text()).isEqualTo(Json.MAPPER.readTree(printed).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"noWait", "all", "confirm"})
    void anOptionOfTheTerminalIsNotAField(String key) {
        assertThat(send("admin", "POST mirrors/west/failover {'yes':true,'" + key + "':true}")
                        .text())
                .contains("unknown field '" + key);
    }
}
