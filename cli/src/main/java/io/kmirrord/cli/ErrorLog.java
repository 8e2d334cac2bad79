// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import io.kmirrord.model.settings.Printable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The log of {@code mirrorctl}: errors go to stderr, and everything else is dropped. Starting Log4j for that would add a tenth
 * to the time of a command. Thread-safe.
 */
public final class ErrorLog implements SLF4JServiceProvider {
    /** Selects this provider, although Log4j is on the class path for the daemon. Must be called before the first logger is created. */
    static void install() {
        System.setProperty("slf4j.provider", ErrorLog.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    /** Returns a log entry in which external text cannot forge a line or control a terminal. */
    static String entry(String logger, String message, @Nullable Throwable thrown) {
        StringBuilder entry = new StringBuilder(
                        LocalTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("HH:mm:ss")))
                .append(" ERROR ")
                .append(logger.substring(logger.lastIndexOf('.') + 1))
                .append(' ')
                .append(Printable.line(message));
        if (thrown != null) {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace, true));
            trace.toString().lines().forEach(line -> entry.append("\n  ").append(Printable.line(line)));
        }
        return entry.toString();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        // Commands report the failures of Kafka's clients themselves, with a remedy.
        return name -> name.startsWith("org.apache.kafka") ? NOPLogger.NOP_LOGGER : new Errors(name);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {
        // There is no configuration to read.
    }

    private static final class Errors extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1L;

        Errors(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return false;
        }

        @Override
        public boolean isWarnEnabled() {
            return false;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }

        @Override
        protected @Nullable String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                @Nullable String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            System.err.println(
                    entry(name, String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments)), thrown));
        }
    }
}
