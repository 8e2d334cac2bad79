// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoverySets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends the command with an exit code and a message that names the bad value, the accepted ones and what to do. A remedy can contain
 * {@link Commands#TOPICS} and the placeholders of this class, which the callers that know their values fill in.
 */
public final class CliException extends RuntimeException {
    /** Stands for the place where the cluster's address is set. */
    public static final String BOOTSTRAP = "{--bootstrap-server}";

    /** Stands for the place where the client's properties are set. */
    public static final String CONFIG = "{--command-config}";

    /** Stands for the options that a plain failover shares with a consistent one. */
    public static final String STOP_OPTIONS = "{stop options}";

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final @Nullable CliError error;
    private final String detail;
    private final String remedy;
    private final @Nullable String reason;
    private final transient @Nullable Recovery recovery;

    /**
     * The facts of a rejected consistent failover. Immutable.
     *
     * @param nowMs the daemons' wall clock, for the ages of the recovery points
     */
    public record Recovery(RecoveryCause cause, RecoverySets sets, long nowMs) {}

    public CliException(int exitCode, String message) {
        this(exitCode, message, null);
    }

    public CliException(int exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.error = null;
        this.detail = message;
        this.remedy = "";
        this.reason = null;
        this.recovery = null;
    }

    CliException(CliError error, String detail, String remedy) {
        this(error, detail, remedy, null, null);
    }

    private CliException(
            CliError error, String detail, String remedy, @Nullable String reason, @Nullable Recovery recovery) {
        super(error.number() + ": " + detail + System.lineSeparator() + "  what to do: " + withDefaults(remedy));
        this.exitCode = error.exitCode();
        this.error = error;
        this.detail = detail;
        this.remedy = remedy;
        this.reason = reason;
        this.recovery = recovery;
    }

    /** Returns a copy with another remedy. */
    public CliException withRemedy(String other) {
        return error == null ? this : new CliException(error, detail, other, reason, recovery);
    }

    /** Returns a copy with a further sentence in its remedy. */
    public CliException withAdvice(String sentence) {
        return withRemedy(remedy + ". " + sentence);
    }

    /** Returns a copy with a text before its remedy. */
    public CliException withRemedyAfter(String text) {
        return withRemedy(text + remedy);
    }

    /** Returns a copy with a value for a placeholder of the remedy, unless it already has one. */
    public CliException filling(String placeholder, String value) {
        return withRemedy(remedy.replace(placeholder, value));
    }

    /** Returns a copy with commands for these patterns; for all topics if there are none. */
    public CliException selecting(List<String> patterns) {
        return filling(Commands.TOPICS, Commands.topics(patterns));
    }

    /** Returns a copy as an error of a named cluster; see {@link Commands#on}. */
    public CliException on(String cluster) {
        return error == null
                ? new CliException(exitCode, Commands.on(cluster, detail), getCause())
                : new CliException(error, Commands.on(cluster, detail), Commands.on(cluster, remedy), reason, recovery);
    }

    static String withDefaults(String template) {
        return template.replace(Commands.TOPICS, "")
                .replace(STOP_OPTIONS, "")
                .replace(BOOTSTRAP, "--bootstrap-server")
                .replace(CONFIG, "--command-config");
    }

    /** Returns a copy with the origin of the invalid value, such as a field of a request, before its message. */
    public CliException in(String origin) {
        return error == null ? this : new CliException(error, origin + ": " + detail, remedy, reason, recovery);
    }

    /** Returns a copy with a coordinator's code, which is text because a later release can add codes. */
    public CliException withReason(@Nullable String code) {
        return error == null ? this : new CliException(error, detail, remedy, code, recovery);
    }

    /** Returns the code with which a coordinator rejected a start or promotion, otherwise null. */
    public @Nullable String reason() {
        return reason;
    }

    public CliException with(Recovery facts) {
        return error == null ? this : new CliException(error, detail, remedy, reason, facts);
    }

    public Optional<Recovery> recovery() {
        return Optional.ofNullable(recovery);
    }

    public int exitCode() {
        return exitCode;
    }

    /** Returns the error, or null if the failure has no number. */
    public @Nullable CliError error() {
        return error;
    }

    /** Returns the message without number and remedy. */
    public String detail() {
        return detail;
    }

    /** Returns the remedy; empty if the message includes it. */
    public String remedy() {
        return withDefaults(remedy);
    }
}
