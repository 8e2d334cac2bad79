// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings with damaged keys and values: usable, or rejected with one line per problem. */
final class DamagedSettingsTest {
    private static final String DAEMON = """
            bootstrap.servers=h1:9092,[::1]:9093
            kafka.security.protocol=SASL_SSL
            state.topic=__mirror_state
            data.dir=/var/lib/kmirrord
            salvage.dir=/var/lib/kmirrord/salvage
            sources.dir=/etc/kmirrord/sources
            sources.unlisted.allowed=true
            fetch.memory.bytes=67108864
            fetch.max.bytes=16777216
            fetch.partition.max.bytes=65536
            bridge.socket=/run/kmirrord-bridge/1.sock
            append.in.flight=2
            shards=3
            retry.backoff.min.ms=50
            retry.backoff.max.ms=500
            summary.interval.ms=1000
            http.listen=127.0.0.1:9999
            """;

    private static final String MIRROR = """
            source.bootstrap.servers=h1:9092,h2:9092
            source.address.map=h1:9092=h3:9092
            replication.factor=3
            max.cut.records=5
            retry.initial.backoff.ms=10
            retry.max.backoff.ms=100
            mirror.support.unclean.leader.election=true
            on.gap=fail
            on.long.pause=ignore
            groups.include=g.*,h
            groups.sync.interval.ms=1000
            topic.config.retention.ms=1000
            topic.properties.exclude=segment.bytes,retention.ms
            on.source.shrink=keep
            acls.sync.enabled=true
            acls.include=topic;orders-.*;READ;ALLOW;User:app,group;*;*;DENY;*
            on.source.delete=stop
            """;

    @TempDir
    Path dir;

    @Test
    void damagedDaemonSettingsAreUsableOrRejected() {
        Path file = dir.resolve("main.properties");
        int accepted = new HostileInput("settings of a daemon", 1_500, 16 << 20)
                .feed(random -> TextMutations.utf8(DAEMON, random), text -> {
                    Files.write(file, text);
                    return isUsable(() -> DaemonConfig.read(file, Map.of()));
                });
        assertThat(accepted).isPositive();
    }

    @Test
    void damagedMirrorSettingsAreUsableOrRejected() {
        int accepted = new HostileInput("settings of a mirror", 1_500, 16 << 20)
                .feed(
                        random -> TextMutations.of(MIRROR, random),
                        text -> isUsable(() -> MirrorSettings.parse(properties(text))));
        assertThat(accepted).isPositive();
    }

    private interface Parser {
        Object parse() throws SettingsException;
    }

    private static boolean isUsable(Parser parser) {
        try {
            return parser.parse() != null;
        } catch (SettingsException e) {
            assertThat(e.problems())
                    .isNotEmpty()
                    .hasSizeLessThan(100)
                    .allMatch(problem -> !problem.isBlank() && problem.equals(Printable.line(problem)))
                    .allMatch(problem -> problem.length() < 2_000);
            return false;
        }
    }

    private static Map<String, String> properties(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            // A malformed escape: the same text as one value.
            properties.setProperty("on.gap", text);
        }
        Map<String, String> values = new HashMap<>();
        properties.forEach((key, value) -> values.put((String) key, (String) value));
        return values;
    }
}
