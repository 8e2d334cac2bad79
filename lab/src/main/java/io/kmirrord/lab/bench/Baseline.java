// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The previous release, with which the benchmarks of moves compare this build. */
final class Baseline {
    static final String VERSION = "0.6.0";

    private static final String COMMIT = "bdbdbe065a029689bbfbd637ccae40264eccdf21";

    private Baseline() {}

    /** See {@link Release#released}. */
    static Release release() {
        try {
            return Release.released(COMMIT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while building " + VERSION, e);
        }
    }
}
