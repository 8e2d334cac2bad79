// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordKey;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LifetimeTest {
    @Test
    void everyTypeOfKeyDeclaresOneLifetime() {
        assertThat(records(RecordKey.class))
                .contains(RecordKey.Magic.class, RecordKey.Drill.class)
                .allSatisfy(type -> assertThat(Lifetime.values())
                        .filteredOn(lifetime -> lifetime.covers(type))
                        .as("the lifetimes of %s", type.getSimpleName())
                        .hasSize(1));
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(LifetimeTest::records);
    }
}
