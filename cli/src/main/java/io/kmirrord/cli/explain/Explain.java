// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The steps of {@code mirrorctl explain}. Codes share their names with topics and groups: {@code users} is a readiness item and a likely
 * topic. Only a code in capitals is therefore explained without a look at the cluster, if one is specified.
 */
public final class Explain {
    private static final Pattern CAPITALS = Pattern.compile("[A-Z][A-Z0-9_]*");

    private final String name;
    private final List<Code> codes;

    private Explain(String name) {
        this.name = name;
        this.codes = Codes.named(name);
    }

    /**
     * Explains a code, topic, partition or consumer group.
     *
     * @throws CliException NO_BOOTSTRAP if the name is no code and no cluster is specified, and the errors of reading a cluster
     */
    public static Report run(String name, Invocation call) {
        return new Explain(name).run(call);
    }

    private Report run(Invocation call) {
        if (isInCapitals() && codes.stream().anyMatch(code -> code.code().equals(name))) {
            return CodeReport.of(name, codes);
        }
        try (Destination destination = call.openReadable(Optional.empty())) {
            Explanation found = read(call, destination);
            destination.warnings().forEach(warning -> call.note("warning: " + warning));
            return found.mirrors().isEmpty() ? asCode().map(found::with).orElse(found) : found;
        } catch (CliException e) {
            if (e.error() != CliError.NO_BOOTSTRAP) {
                // The operator may have meant the code, and must not depend on the cluster for it.
                asCode().ifPresent(call::note);
                throw e;
            }
            if (codes.isEmpty()) {
                throw e.withRemedyAfter(nearest() + ". To explain a topic, partition or consumer group, ");
            }
            return CodeReport.of(name, codes);
        }
    }

    private boolean isInCapitals() {
        return CAPITALS.matcher(name).matches();
    }

    /** Returns what the name means if it is a code, or is written like one. */
    private Optional<String> asCode() {
        if (!codes.isEmpty()) {
            return Optional.of(CodeReport.of(name, codes).print());
        }
        return isInCapitals() ? Optional.of(nearest()) : Optional.empty();
    }

    private String nearest() {
        return "'" + name + "' is not a code; the nearest codes are " + String.join(", ", Codes.nearest(name));
    }

    private Explanation read(Invocation call, Destination destination) {
        return Explanation.of(
                name,
                Snapshot.of(destination, Optional.empty(), Patterns.parse(List.of()), call.heartbeats(destination)),
                destination.read(Explain::definitions),
                destination.committedPartitions(name),
                destination.caller());
    }

    private static Map<String, RecordValue.Mirror> definitions(StateView view) {
        Map<String, RecordValue.Mirror> definitions = new TreeMap<>();
        view.mirrors().forEach(mirror -> view.mirror(mirror).ifPresent(found -> definitions.put(mirror, found)));
        return definitions;
    }
}
