// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Adapter;
import java.util.Collections;
import java.util.List;

/** Creates the newest adapter without naming its version, so that these tests move to the next version's module unchanged. */
public final class TestedLine {
    private TestedLine() {}

    public static BrokerLine create() {
        String name = Collections.max(List.of(Adapter.values())).className();
        try {
            return Class.forName(name)
                    .asSubclass(BrokerLine.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create " + name, e);
        }
    }
}
