// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.cluster.KafkaDestinations;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.Terminal;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Stamp;
import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Environment of a verb: console, clock and clients. Immutable. */
public record Context(
        Console console,
        Terminal terminal,
        Map<String, String> environment,
        Destinations destinations,
        Operator operator,
        Clock clock,
        Supplier<String> ids) {
    /** Returns the context of the program. */
    public static Context of(Console console) {
        return new Context(
                console,
                Terminal.ofThisProcess(),
                System.getenv(),
                new KafkaDestinations(console::note),
                Operator.ofThisProcess(),
                Clock.systemUTC(),
                () -> UUID.randomUUID().toString());
    }

    public Stamp stamp() {
        return new Stamp(ids.get(), clock.millis(), operator);
    }
}
