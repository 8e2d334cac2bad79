// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SettingsReader;
import java.util.Arrays;
import java.util.Locale;

/** Values of {@code security.protocol}, as Kafka names them. */
enum Protocol {
    PLAINTEXT(false, false),
    SSL(true, false),
    SASL_PLAINTEXT(false, true),
    SASL_SSL(true, true);

    private final boolean tls;
    private final boolean sasl;

    Protocol(boolean tls, boolean sasl) {
        this.tls = tls;
        this.sasl = sasl;
    }

    boolean tls() {
        return tls;
    }

    boolean sasl() {
        return sasl;
    }

    static Protocol from(SettingsReader keys) {
        return keys.optional("security.protocol", PLAINTEXT, text -> {
            String name = text.toUpperCase(Locale.ROOT);
            return Arrays.stream(values())
                    .filter(value -> value.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "'" + text + "'; accepted: PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL"));
        });
    }
}
