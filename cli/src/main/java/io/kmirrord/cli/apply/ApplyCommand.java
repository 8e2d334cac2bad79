// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.cli.apply.ApplyReport.Outcome;
import io.kmirrord.cli.apply.ApplyReport.Row;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.command.TextFiles;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.mirror.AddressCheck;
import io.kmirrord.cli.mirror.DeletePlan;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "apply",
        description = {
            "Creates or updates mirrors from a YAML file.",
            "Changes the settings and patterns of existing mirrors to match the file. It never starts or stops a topic or removes data, so it cannot undo a failover. The command is idempotent.",
            "With --dry-run the exit code is 10 if there are changes, and 0 otherwise."
        })
public final class ApplyCommand extends ClusterVerb {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "Mirror definitions in the YAML format of mirrorctl export; - reads stdin.")
    private String file = "";

    @Option(names = "--dry-run", description = "List the changes without applying them.")
    private boolean dryRun;

    @Option(
            names = "--prune",
            description =
                    "Delete mirrors that are not in the file and were never started. Other mirrors are listed and kept, because a failback needs them.")
    private boolean prune;

    @Override
    protected int run() {
        var wanted = MirrorsFile.read(
                file.equals("-") ? "stdin" : "file " + file,
                TextFiles.read(file),
                options().reserved());
        var stamp = context().stamp();
        var decisions = new LinkedHashMap<String, Function<StateView, Plan>>();
        wanted.forEach(mirror -> decisions.put(mirror.mirror(), view -> new ApplyPlan(mirror).decide(view, stamp)));
        var rows = new ArrayList<Row>();
        try (var destination = open(!dryRun && !wanted.isEmpty())) {
            // All plans are computed before the first is written: a rejected one must not leave half of the file
            // applied.
            new AddressCheck(invocation()).run(destination, decisions.values());
            decisions.forEach((mirror, decide) -> rows.add(carryOut(destination, mirror, decide, stamp)));
            if (prune) {
                rows.addAll(prune(destination, decisions.keySet(), stamp));
            }
        } catch (CliException e) {
            if (e.error() != CliError.STATE_TOPIC_MISSING || !(dryRun || wanted.isEmpty())) {
                throw e;
            }
            var nothing = new StateView();
            decisions.forEach((mirror, decide) -> rows.add(Row.of(mirror, decide.apply(nothing))));
        }
        return print(new ApplyReport(dryRun, rows));
    }

    /** Recomputes the plan, because time has passed, and writes it. */
    private Row carryOut(Destination destination, String mirror, Function<StateView, Plan> decide, Stamp stamp) {
        if (dryRun) {
            return Row.of(mirror, destination.readToEnd(decide));
        }
        try {
            return Row.of(
                    mirror,
                    new Change(invocation(), ChangeMode.DEFAULT, "apply", mirror, stamp).settle(destination, decide));
        } catch (CliException e) {
            if (e.error() != CliError.OVERTAKEN) {
                throw e;
            }
            return new Row(mirror, Outcome.OVERTAKEN, List.of(), List.of(e.detail()));
        }
    }

    /**
     * Deletes mirrors that were never started. A stopped mirror records where it ended, and a file must not force a failback to replicate
     * everything.
     */
    private List<Row> prune(Destination destination, Set<String> named, Stamp stamp) {
        var others = destination.readToEnd(view -> MirrorSnapshot.of(
                view,
                view.mirrors().stream()
                        .filter(mirror -> !named.contains(mirror))
                        .toList()));
        var rows = new ArrayList<Row>();
        for (var other : others) {
            if (other.topics().isEmpty()) {
                var plan = new DeletePlan(other.mirror(), Map.of(), destination.caller());
                rows.add(carryOut(destination, other.mirror(), view -> plan.decide(view, stamp), stamp));
            } else {
                rows.add(new Row(
                        other.mirror(),
                        Outcome.LEFT,
                        List.of(),
                        List.of("not in the file, but kept because it has topics: "
                                + Texts.some(other.topics().keySet())
                                + "; a failback needs the offsets at which they stop")));
            }
        }
        return rows;
    }
}
