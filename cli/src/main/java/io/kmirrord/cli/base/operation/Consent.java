// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Terminal;
import io.kmirrord.model.settings.Commands;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Obtains the operator's confirmation of an operation that cannot be undone. Immutable.
 *
 * @param yes whether it was given in advance
 * @param urgent whether {@link #ask} proceeds without a terminal: a failover script must not first fail in a disaster
 * @param agreed runs when {@link #ask} has obtained the confirmation
 */
public record Consent(boolean yes, Terminal terminal, boolean urgent, Runnable agreed) {

    public Consent(boolean yes, Terminal terminal) {
        this(yes, terminal, false, () -> {});
    }

    /** Returns whether the operator must confirm. */
    public boolean isOpen() {
        return !yes;
    }

    /**
     * Names both clusters and the effect, and returns once the mirror's name was typed.
     *
     * @param what the command does, such as "stops replication of 2 topics"
     * @throws io.kmirrord.cli.base.io.CliException NOT_AGREED, also without a terminal unless it is urgent
     */
    public void ask(Invocation call, String name, Destination destination, String what) {
        if (yes) {
            return;
        }
        String mirror = call.mirror();
        String source = Objects.requireNonNullElse(
                destination
                        .read(view -> MirrorSnapshot.definition(view, mirror))
                        .sourceClusterId(),
                "unknown (it has never responded)");
        String effect = name + " " + mirror + " " + what + System.lineSeparator() + "source: cluster " + source
                + "; destination: cluster " + destination.clusterId();
        if (!prompt(call, name, effect)) {
            call.note(effect);
            if (!urgent) {
                throw CliError.NOT_AGREED.with(name, mirror, "there is no terminal to prompt on");
            }
            call.note("Warning: there is no terminal to prompt on, so " + name
                    + " proceeds without confirmation. Add --yes to confirm it explicitly in a script.");
        }
        agreed.run();
    }

    /**
     * Shows the steps, if there are any, and returns once the mirror's name was typed.
     *
     * @throws io.kmirrord.cli.base.io.CliException NOT_AGREED, also without a terminal
     */
    public void require(Invocation call, String name, List<String> steps) {
        String indent = System.lineSeparator() + "  ";
        if (!yes
                && !steps.isEmpty()
                && !prompt(call, name, name + " " + call.mirror() + " will" + indent + String.join(indent, steps))) {
            throw CliError.NOT_AGREED.with(name, call.mirror(), "there is no terminal to prompt on");
        }
    }

    /**
     * Shows an effect and prompts for the mirror's name. Returns false if there is no terminal.
     *
     * @throws io.kmirrord.cli.base.io.CliException NOT_AGREED
     */
    private boolean prompt(Invocation call, String name, String effect) {
        String addressed = call.cluster()
                .name()
                .map(cluster -> Commands.on(cluster, effect))
                .orElse(effect);
        Optional<String> typed =
                terminal.ask(addressed + System.lineSeparator() + "Type the mirror's name to continue: ");
        if (typed.isPresent() && !typed.get().trim().equals(call.mirror())) {
            throw CliError.NOT_AGREED.with(
                    name, call.mirror(), "'" + typed.get().trim() + "' is not its name");
        }
        return typed.isPresent();
    }
}
