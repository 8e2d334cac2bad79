// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ResourceTest {
    private static List<Sample> samples(Resource resource, long... values) {
        return LongStream.of(values)
                .mapToObj(value -> new Sample(Stream.of(Resource.values())
                        .collect(Collectors.toMap(one -> one, one -> one == resource ? value : 0L))))
                .toList();
    }

    @Test
    void oneLeakedConfigFails() {
        Resource configs = Resource.METADATA_CONFIGS;
        assertThat(Resource.grown(samples(configs, 12, 12), samples(configs, 13, 13)))
                .containsExactly(configs);
    }

    @Test
    void neitherWarmingUpNorOnePeakFails() {
        Resource threads = Resource.DAEMON_THREADS;
        assertThat(Resource.grown(samples(threads, 30, 60), samples(threads, 64, 200)))
                .isEmpty();
        assertThat(Resource.grown(samples(threads, 30, 60), samples(threads, 100, 200)))
                .containsExactly(threads);
    }
}
