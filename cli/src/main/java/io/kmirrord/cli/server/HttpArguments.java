// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.statetopic.StateTopicConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The fields of an HTTP request as the options of its operation. Every error names its field. */
record HttpArguments(Invocation call, Input input) implements Arguments {
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    @Override
    public Optional<String> namedMirror() {
        return Optional.of(call.mirror()).filter(name -> !name.isEmpty());
    }

    @Override
    public long nowMs() {
        return call.clock().millis();
    }

    @Override
    public Set<String> reserved() {
        StateTopicConfig config = call.cluster().config();
        return Set.of(config.stateTopic(), config.progressTopic());
    }

    @Override
    public boolean has(Field field) {
        return input.has(field);
    }

    @Override
    public Optional<String> text(Field field) {
        return input.text(field);
    }

    @Override
    public List<String> list(Field field) {
        return input.list(field);
    }

    @Override
    public Map<String, String> settings() {
        return input.settings();
    }

    @Override
    public String name(Field field) {
        return field.key;
    }

    @Override
    public CliException invalid(Field field, String problem) {
        return CliError.API_BAD_REQUEST.with(field.key + " " + problem);
    }

    @Override
    public CliException requires(Field field, Field needed, CliException usage) {
        return invalid(field, "requires " + needed.key);
    }

    @Override
    public <T> T parsed(Field field, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (CliException e) {
            throw e.in("field " + field.key);
        }
    }

    /** A running operation occupies one of the server's slots. */
    @Override
    public boolean limitsWait() {
        return true;
    }

    @Override
    public Duration duration(Field field, Duration absent) {
        Duration value = Arguments.super.duration(field, absent);
        if (value.compareTo(MAX_WAIT) > 0) {
            throw invalid(field, "must be at most 1h");
        }
        // A dry run would keep its request's slot after the client has disconnected.
        return field == Field.TIMEOUT && input.isQuery() && value.compareTo(absent) > 0 ? absent : value;
    }
}
