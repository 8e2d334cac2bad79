// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.definitions.MirrorDefinition;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
     * Converts the text of a file: properties, Kafka Connect JSON or Strimzi resources.
     *
     * @throws IOException if properties are malformed
     * @throws io.kmirrord.cli.io.CliException BAD_FILE, as {@link #of} and if JSON or YAML is malformed
     */
    public static Mm2Migration read(String file, String text, Optional<String> wanted) throws IOException {
        return convert(file, Mm2Formats.read(file, text), wanted);
    }

    /**
     * Converts the properties of the dedicated mode.
     *
     * @param file its name, for messages
     * @param wanted the alias of the target; empty if the flows of the file have but one
     * @throws io.kmirrord.cli.io.CliException BAD_FILE, if no flow leads there, or to several clusters
     */
    public static Mm2Migration of(String file, Map<String, String> values, Optional<String> wanted) {
        return convert(file, Mm2Input.dedicated(values), wanted);
    }

    private static Mm2Migration convert(String file, Mm2Input input, Optional<String> wanted) {
        var properties = new Mm2Properties(input.values());
        var enabled = properties.flows();
        var target = target(file, enabled, wanted);
        var flows =
                enabled.stream().filter(flow -> flow.target().equals(target)).toList();
        var notes = new ArrayList<>(input.notes().getOrDefault(target, List.of()));
        var mirrors = new ArrayList<MirrorDefinition>();
        var profiles = new LinkedHashMap<String, String>();
        Set<String> naming = new LinkedHashSet<>();
        for (var flow : flows) {
            var policy = properties.ofFlow(flow, "replication.policy.class", "mirror topics always keep their names");
            String prefix = input.aliases().getOrDefault(flow.source(), flow.source())
                    + properties
                            .ofFlow(flow, "replication.policy.separator", "mirror topics always keep their names")
                            .orElse(".");
            var keepsNames = policy.orElse("").endsWith("IdentityReplicationPolicy") || prefix.isEmpty();
            naming.add(names(flow, keepsNames, prefix));
            var cycles = !keepsNames && enabled.stream().anyMatch(flow::isReverseOf);
            var mirror = new FlowConversion(properties, flow, cycles, notes).mirror();
            mirrors.add(mirror);
            profiles.put(flow.name(), new ProfileConversion(properties, flow, notes).text(mirror));
        }
        notes.addAll(0, naming);
        if (flows.size() > 1) {
            notes.add(
                    "A topic can have only one source: if several sources have a topic of the same name, exclude it from all"
                            + " mirrors but one. Save each source profile to its own file.");
        }
        if (enabled.stream().anyMatch(flow -> flow.source().equals(target))) {
            notes.add("MirrorMaker 2 also replicates from " + target
                    + ". With kmirrord a topic is writable on only one cluster: mirror"
                    + " each topic in one direction.");
        }
        return new Mm2Migration(
                target,
                mirrors,
                profiles,
                notes,
                input.labelled(properties.fates(new UnconvertedProperties(target, flows, properties.clusters()))));
    }

    private static String target(String file, List<Flow> enabled, Optional<String> wanted) {
        var targets = enabled.stream().map(Flow::target).distinct().toList();
        if (targets.isEmpty()) {
            throw CliError.BAD_FILE.withRemedy(
                    "specify MirrorMaker 2 properties with clusters=... and A->B.enabled=true, the JSON of a"
                            + " MirrorSourceConnector, or a Strimzi KafkaMirrorMaker2 resource with a sourceConnector",
                    file,
                    "no enabled replication flow was found");
        }
        if (wanted.isPresent() ? !targets.contains(wanted.get()) : targets.size() > 1) {
            throw CliError.BAD_FILE.withRemedy(
                    "mirrors belong to their destination cluster: run the command once for each of these clusters, with"
                            + " --target CLUSTER",
                    file,
                    "the target clusters of its flows are " + String.join(", ", targets));
        }
        return wanted.orElse(targets.get(0));
    }

    private static String names(Flow flow, boolean identity, String prefix) {
        return identity
                ? "The topics that MirrorMaker 2 replicated to " + flow.target()
                        + " have the source's names but different offsets. mirrorctl start does not modify them: it rejects"
                        + " a topic until you delete the old one."
                : "Topics keep their names and offsets: " + prefix + "orders of MirrorMaker 2 on " + flow.target()
                        + " becomes orders. Both topics can exist until clients have moved.";
    }
}
