// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameListTest {
    @Test
    void theCountOfAShortenedListIsNotReadAsAName() {
        for (int size : List.of(0, 1, 500, 501, 2_000)) {
            List<String> topics =
                    IntStream.range(0, size).mapToObj(at -> "t" + (1_000 + at)).toList();
            NameList read = NameList.parse(NameList.of(topics).stored());
            assertThat(read.names()).isEqualTo(topics.subList(0, Math.min(size, 500)));
            assertThat(read.count()).isEqualTo(size);
        }
    }

    @Test
    void everyFormCountsTheOmittedNames() {
        NameList list = NameList.sorted(List.of("c", "b", "a"), 2);
        assertThat(list.text()).isEqualTo("a, b and 1 more");
        assertThat(list.stored()).isEqualTo("a,b,and 1 more");
        assertThat(list.limit(1).lines()).containsExactly("a", "and 2 more");
        assertThat(NameList.first(List.of("b", "a"), 2).text()).isEqualTo("b, a");
    }
}
