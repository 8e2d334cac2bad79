// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.Names;
import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

/** The bridge and the state machine share no module, because the bridge must not trust the daemons' idea of an internal topic. */
final class ApplicationPrefixesTest {
    @Test
    void theDaemonsMirrorExactlyThePrefixesThatTheBridgeAllows() throws ReflectiveOperationException {
        Field allowed =
                Class.forName("io.kmirrord.bridge.kafka.ops.TopicRules").getDeclaredField("APPLICATION_PREFIXES");
        allowed.setAccessible(true);
        assertThat(allowed.get(null)).isEqualTo(Names.APPLICATION_PREFIXES);
    }
}
