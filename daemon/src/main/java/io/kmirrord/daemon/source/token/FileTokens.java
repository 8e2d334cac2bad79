// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.token;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.protocol.security.TokenLogin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the token from a file at every authentication, because an opaque token does not say when its replacement is due. While
 * the file is invalid, the last valid token stays in effect.
 */
public class FileTokens extends TokenLogin {
    private static final Logger LOG = LoggerFactory.getLogger(FileTokens.class);
    /** Kafka's login requires a lifetime. This one only schedules its refresh. */
    private static final Duration NOMINAL_LIFETIME = Duration.ofHours(1);

    /**
     * Converts the content of the file.
     *
     * @throws IllegalArgumentException describing the accepted format
     */
    OAuthBearerToken parse(String content) {
        return Tokens.parse(content.strip(), System.currentTimeMillis() + NOMINAL_LIFETIME.toMillis());
    }

    @Override
    protected final OAuthBearerToken token() {
        return new Reloading(read());
    }

    private OAuthBearerToken read() {
        Path file = Path.of(URI.create(origin()));
        try {
            return parse(OperatorFiles.text(file));
        } catch (IOException e) {
            throw new IllegalArgumentException(OperatorFiles.explain(file, e), e);
        }
    }

    /** Kafka's SASL client calls {@link #value} once per authentication. Thread-safe. */
    private final class Reloading implements OAuthBearerToken {
        private final OAuthBearerToken first;
        private OAuthBearerToken last;

        Reloading(OAuthBearerToken first) {
            this.first = first;
            this.last = first;
        }

        @Override
        public synchronized String value() {
            try {
                last = read();
            } catch (IllegalArgumentException e) {
                LOG.warn("Using the previous token, because {} cannot be used: {}", origin(), e.getMessage());
            }
            return last.value();
        }

        @Override
        public Set<String> scope() {
            return first.scope();
        }

        @Override
        public long lifetimeMs() {
            return first.lifetimeMs();
        }

        @Override
        public String principalName() {
            return first.principalName();
        }

        @Override
        public @Nullable Long startTimeMs() {
            return first.startTimeMs();
        }
    }
}
