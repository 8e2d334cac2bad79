// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.plan.DeletePlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "delete",
        description = {
            "Deletes a mirror whose topics are all STOPPED.",
            "The topics and their data are kept.",
            "On a terminal, prompts for confirmation unless --yes is given."
        })
final class DeleteCommand extends MirrorVerb {
    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        change.timeout();
        var stamp = context().stamp();
        try (var destination = open(false)) {
            var names = destination.readToEnd(
                    view -> MirrorSnapshot.of(view, mirror).topics().keySet());
            var plan = new DeletePlan(mirror, destination.topics(names));
            if (!change.dryRun()) {
                destination.readToEnd(view -> plan.decide(view, stamp));
                agreement.ask(this, "delete", destination, DeletePlan.FORGETS);
            }
            return new Change(this, change, "delete", mirror, stamp).run(destination, view -> plan.decide(view, stamp));
        }
    }
}
