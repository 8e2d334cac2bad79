// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SuggestedCommandsTest {
    /** An at sign marks where the option belongs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check | More steps: mirrorctl @check m --all
            failover | run `mirrorctl @end-drill m`, and keep the applications on the source
            describe | mirrorctl @stop m; delete it on the destination; mirrorctl @start m
            describe | run `mirrorctl --cluster west list` or `mirrorctl list --cluster west`
            describe | mirrorctl --bootstrap-server FORMER_SOURCE start REVERSE
            failover | run `mirrorctl rpo release m --force` on that cluster
            list | run `mirrorctl describe m` on the destination, or `mirrorctl failback m`
            start | run mirrorctl end-drill on the source
            check | the same release for mirrorctl and the daemons
            config | key=mirrorctl list
            failback | run `mirrorctl describe m`
            plan switchover | use `mirrorctl @promote m`, or `mirrorctl config --add-exclude`
            """)
    void onlyCommandsForThisClusterNameIt(String verb, String text) {
        assertThat(new SuggestedCommands("east", "mirrorctl " + verb, "m").adapt(text.replace("@", "")))
                .isEqualTo(text.replace("@", "--cluster east "));
    }
}
