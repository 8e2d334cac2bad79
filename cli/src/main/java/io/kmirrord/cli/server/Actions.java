// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.mirror.Configure;
import io.kmirrord.cli.mirror.DefinitionLimits;
import java.util.Optional;

/** Turns requests into calls of operations. The fields are checked immediately, and the returned action does the work. */
record Actions(Invocation call, Input input) {
    /** Consent was checked with the request, so no operation prompts. */
    private static final Consent GIVEN = new Consent(true, question -> Optional.empty());

    /** Blocks, and returns the document that the command prints with {@code -o json}. */
    @FunctionalInterface
    interface Action {
        Object run(LazyState state);
    }

    /** @param current the state against which the fields are checked */
    Action action(LazyState current) {
        Route route = input.route();
        if (route.fields().contains(Field.YES) && !input.has(Field.YES) && !input.isQuery()) {
            throw CliError.NOT_AGREED.withRemedy(
                    "add \"yes\": true, or preview the operation with \"dryRun\": true",
                    route.verb(),
                    call.mirror(),
                    "the request does not confirm it");
        }
        DefinitionLimits.requireLengths(call.mirror(), input.settings());
        Arguments given = new HttpArguments(call, input);
        // It cancels the verifications of all topics, but only the named ones would be authorized.
        given.requireNotBoth(Field.STOP, Field.TOPICS);
        Request<?> request = route.read(given);
        if (request instanceof Configure edit) {
            if (edit.plan().isEmpty()) {
                throw CliError.API_BAD_REQUEST.with("it changes no setting or pattern");
            }
            // An invalid setting is an error of the request, not a failed operation.
            var _ = current.get().read(view -> edit.plan().decide(view, call.stamp()));
        }
        return state -> {
            try {
                return request.run(call, state, GIVEN);
            } catch (CliException e) {
                throw e.selecting(given.list(Field.TOPICS));
            }
        };
    }
}
