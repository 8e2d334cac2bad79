// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The previous release, with which the benchmarks of moves compare this build. */
final class Baseline {
    static final String VERSION = "0.7.0";
    static final String PRESENT = "this build";

    private Baseline() {}

    /** Starts a table of samples whose quantities are {@link #PRESENT} and {@link #VERSION}. */
    static Samples.Summary table(Samples samples, String corner) {
        return samples.table(corner).value(PRESENT, 1).value(VERSION, 1).ratio("ratio", PRESENT, VERSION);
    }

    /** See {@link Release#released}. */
    static Release release() {
        try {
            return Release.released(Release.PREVIOUS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while building " + VERSION, e);
        }
    }
}
