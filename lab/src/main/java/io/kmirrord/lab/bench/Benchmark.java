// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.drawing.Svg;
import java.time.Duration;
import java.util.Map;

/** A measurement with its own clusters and its own block in {@code docs/development/benchmarks.md}. Implementations are stateless. */
interface Benchmark {
    /** Returns the name for {@code --only}, for its samples and for the marker of its block. */
    String name();

    /** Returns the time after which it starts no further round. It is aborted after twice as long. */
    Duration budget();

    /** Records samples. An exception ends this benchmark only, and the samples so far are reported. */
    void measure(Run run);

    /** Returns its block as Markdown that ends with a newline. Any sample may be missing. */
    String report(Samples samples);

    /** Returns the images that its block shows, by their path below {@code docs}. */
    default Map<String, Svg> images(Samples samples) {
        return Map.of();
    }
}
