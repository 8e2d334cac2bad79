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
import org.junit.jupiter.api.Test;
import org.slf4j.ILoggerFactory;

/** A name in a message can neither forge a log line nor control a terminal, in the logs of both mirrorctl and the daemon. */
final class LogLinesTest {
    private static final String FORGED = "a\n2026-10-01T00:00:00.000Z ERROR [main] Main: gone\u001b[2J\u202e";

    private final Throwable thrown = new IllegalStateException(FORGED, new IllegalArgumentException(FORGED));

    private static String logged(Throwable thrown) {
        try (LoggerContext context = new LoggerContext("test")) {
            Configuration configuration = ConfigurationFactory.getInstance()
                    .getConfiguration(
                            context,
                            "test",
                            Path.of("../daemon/src/main/resources/log4j2.xml").toUri());
            configuration.initialize();
            return ((Appender) Objects.requireNonNull(configuration.getAppender("stdout")))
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

    @Test
    void aNameCannotForgeADaemonLogLineOrControlTheTerminal() {
        assertHarmless(logged(thrown), "gone?[2J?");
    }

    @Test
    void aNameCannotForgeAMirrorctlLogLineOrControlTheTerminal() {
        assertHarmless(
                ErrorLog.entry("io.kmirrord.Test", "topic " + FORGED + " is \"odd\"", thrown), "gone\\u001b[2J\\u202e");
    }

    @Test
    void mirrorctlLogsOnlyErrorsAndNoneOfKafkasClients() {
        ILoggerFactory loggers = new ErrorLog().getLoggerFactory();
        assertThat(loggers.getLogger("io.kmirrord.Test").isErrorEnabled()).isTrue();
        assertThat(loggers.getLogger("io.kmirrord.Test").isWarnEnabled()).isFalse();
        assertThat(loggers.getLogger("org.apache.kafka.clients.NetworkClient").isErrorEnabled())
                .isFalse();
    }

    private static void assertHarmless(String text, String escaped) {
        assertThat(text.lines().filter(line -> line.matches("[0-9].*"))).hasSize(1);
        assertThat(text)
                .contains("topic a\\n2026-10-01T00:00:00.000Z ERROR [main] Main: " + escaped + " is \"odd\"")
                .contains("Caused by: java.lang.IllegalArgumentException: a")
                .contains("at io.kmirrord.cli.LogLinesTest")
                .doesNotContain("\u001b", "\u202e");
    }
}
