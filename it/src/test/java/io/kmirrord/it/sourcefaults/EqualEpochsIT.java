// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A {@link RestoredSource} has the offsets and the leader epoch of its mirror, but other records. */
@Tag("invariant")
final class EqualEpochsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static RestoredSource restored;

    @BeforeAll
    static void restore() throws IOException {
        restored = new RestoredSource(CLUSTERS, List.of("running", "paused"));
    }

    @Test
    void aPausedMirrorFailsWhenItResumesAndCannotBePromoted() {
        restored.resume("paused");
        assertThat(restored.sites
                        .run("--cluster east promote paused --yes --quiet-period 1s")
                        .exitCode())
                .isEqualTo(ExitCode.REFUSED);
        restored.followTheAdvice("paused");
    }
}
