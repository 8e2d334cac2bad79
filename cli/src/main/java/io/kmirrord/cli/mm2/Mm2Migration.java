// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.definitions.MirrorDefinition;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The mirrors that do what MirrorMaker 2 does for one cluster. Immutable.
 *
 * @param target alias of the cluster that the mirrors belong to
 * @param profiles text of each source profile, by name
 * @param notes what an operator must know
 * @param properties what becomes of every property of the file, by key
 */
public record Mm2Migration(
        String target,
        List<MirrorDefinition> mirrors,
        Map<String, String> profiles,
        List<String> notes,
        Map<String, PropertyResult> properties) {

    /**
     * Converts a file.
     *
     * @param file its name, for messages
     * @param wanted the alias of the target; empty if the flows of the file have but one
     * @throws io.kmirrord.cli.io.CliException BAD_FILE, if no flow leads there, or to several clusters
     */
    public static Mm2Migration of(String file, Map<String, String> values, Optional<String> wanted) {
        var properties = new Mm2Properties(values);
        var enabled = properties.flows();
        var target = target(file, enabled, wanted);
        var flows =
                enabled.stream().filter(flow -> flow.target().equals(target)).toList();
        var notes = new ArrayList<String>();
        var mirrors = new ArrayList<MirrorDefinition>();
        var profiles = new LinkedHashMap<String, String>();
        var identity = false;
        for (var flow : flows) {
            var policy = properties.ofFlow(flow, "replication.policy.class", "topics keep their names here, always");
            var keepsNames = policy.orElse("").endsWith("IdentityReplicationPolicy");
            identity |= keepsNames;
            var cycles = !keepsNames && enabled.stream().anyMatch(flow::isReverseOf);
            var mirror = new FlowConversion(properties, flow, cycles, notes).mirror();
            mirrors.add(mirror);
            profiles.put(flow.source(), new ProfileConversion(properties, flow).text(mirror));
        }
        notes.add(0, names(flows.get(0), identity));
        if (flows.size() > 1) {
            notes.add(
                    "A topic can come from one source only: where several have one of the same name, exclude it from all"
                            + " mirrors but one.");
        }
        if (enabled.stream().anyMatch(flow -> flow.source().equals(target))) {
            notes.add("Topics are also copied from " + target
                    + ". A topic is written to on one side only here: name on each"
                    + " side the topics of the other, and no topic on both.");
        }
        return new Mm2Migration(
                target,
                mirrors,
                profiles,
                notes,
                properties.fates(new UnconvertedProperties(target, flows, properties.clusters())));
    }

    private static String target(String file, List<Flow> enabled, Optional<String> wanted) {
        var targets = enabled.stream().map(Flow::target).distinct().toList();
        if (targets.isEmpty()) {
            throw CliError.BAD_FILE.withRemedy(
                    "name a properties file of MirrorMaker 2 in dedicated mode, with clusters=... and A->B.enabled=true",
                    file,
                    "no flow between its clusters is enabled");
        }
        if (wanted.isPresent() ? !targets.contains(wanted.get()) : targets.size() > 1) {
            throw CliError.BAD_FILE.withRemedy(
                    "mirrors belong to the cluster that is copied into: give --target with one of these, and repeat it for"
                            + " each",
                    file,
                    "its flows lead to " + String.join(", ", targets));
        }
        return wanted.orElse(targets.get(0));
    }

    private static String names(Flow flow, boolean identity) {
        return identity
                ? "Topics that MirrorMaker 2 copied have the same names at " + flow.target()
                        + " and other offsets. They are not touched: mirrorctl start refuses a topic until the old copy was"
                        + " deleted or renamed."
                : "Topics keep their names: what MirrorMaker 2 calls " + flow.source() + ".orders at "
                        + flow.target() + " is orders here, with the offsets of the source. Both can be there until"
                        + " clients have moved.";
    }
}
