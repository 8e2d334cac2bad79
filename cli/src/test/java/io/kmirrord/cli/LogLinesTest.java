// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Objects;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.message.SimpleMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A name in a message neither forges a line of the log nor steers a terminal: in the log of mirrorctl, and in that of the daemon. */
final class LogLinesTest {
    private static final String FORGED = "a\n2026-10-01T00:00:00.000Z ERROR [main] Main: gone\u001b[2J\u202e";

    private static String logged(String file, String appender, Throwable thrown) {
        try (LoggerContext context = new LoggerContext("test")) {
            Configuration configuration = ConfigurationFactory.getInstance()
                    .getConfiguration(context, "test", Path.of(file).toUri());
            configuration.initialize();
            return ((Appender) Objects.requireNonNull(configuration.getAppender(appender)))
                    .getLayout()
                    .toSerializable(Log4jLogEvent.newBuilder()
                            .setLoggerName("io.kmirrord.Test")
                            .setLevel(Level.WARN)
                            .setMessage(new SimpleMessage("topic " + FORGED + " is \"odd\""))
                            .setThrown(thrown)
                            .build())
                    .toString();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "src/main/resources/io/kmirrord/cli/log4j2-mirrorctl.properties, err",
        "../daemon/src/main/resources/log4j2.xml, stdout"
    })
    void aNameForgesNoLineAndSteersNoTerminal(String file, String appender) {
        String text = logged(file, appender, new IllegalStateException(FORGED, new IllegalArgumentException(FORGED)));
        assertThat(text.lines().filter(line -> line.matches("[0-9].*"))).hasSize(1);
        assertThat(text)
                .contains("topic a\\n2026-10-01T00:00:00.000Z ERROR [main] Main: gone?[2J? is \"odd\"")
                .contains("Caused by: java.lang.IllegalArgumentException: a")
                .contains("at io.kmirrord.cli.LogLinesTest")
                .doesNotContain("\u001b", "\u202e");
    }
}
