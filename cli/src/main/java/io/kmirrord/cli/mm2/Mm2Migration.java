// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.TopicNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The mirrors that replace MirrorMaker 2 for one cluster. Immutable.
 *
 * @param target alias of the cluster that the mirrors belong to
 * @param profiles text of each source profile, by name
 * @param notes notes for the operator
 * @param properties the result for every property of the file, by key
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
     * @param file its name, for messages
     * @param wanted the alias of the target; empty if the flows of the file have only one
     * @param keepPrefix whether the mirrors give topics the names that MirrorMaker 2 gives them
     * @throws IOException if properties are malformed
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE, if JSON or YAML is malformed, no flow leads to the target, or the flows lead
     *     to several clusters
     */
    public static Mm2Migration read(String file, String text, Optional<String> wanted, boolean keepPrefix)
            throws IOException {
        return convert(file, text, Mm2Formats.read(file, text), wanted, keepPrefix);
    }

    static Mm2Migration convert(
            String file, String content, Mm2Input input, Optional<String> wanted, boolean keepPrefix) {
        Mm2Text text = new Mm2Text(file, content, input.labels());
        var properties = new Mm2Properties(text, input.values());
        var enabled = properties.flows();
        if (enabled.isEmpty()) {
            properties.rejectMistypedFlows();
        }
        var target = target(file, enabled, wanted);
        var flows =
                enabled.stream().filter(flow -> flow.target().equals(target)).toList();
        var notes = new ArrayList<>(input.notes().getOrDefault(target, List.of()));
        var mirrors = new ArrayList<MirrorDefinition>();
        var profiles = new LinkedHashMap<String, String>();
        Set<String> naming = new LinkedHashSet<>();
        int unprefixed = 0;
        for (var flow : flows) {
            var policy = Policy.of(properties, flow);
            var where = policy.isDefault()
                    ? (keepPrefix ? TopicNames.PREFIX : "mirror topics keep their names, unless you pass --keep-prefix")
                    : "mirror topics keep their names";
            properties.settle(flow, Policy.KEY, PropertyResult.takenOver(where));
            String prefix = prefix(input, properties, flow, where);
            var keepsNames = policy.isIdentity() || (policy.isDefault() && prefix.isEmpty());
            var names = keepPrefix && !keepsNames ? prefixed(file, flow, policy, prefix) : TopicNames.SAME;
            unprefixed += names.hasPrefix() ? 0 : 1;
            if (!keepsNames && !policy.isDefault()) {
                naming.add(unknownNames(flow, policy));
            } else {
                naming.add(names.hasPrefix() ? prefixedNames(flow, prefix) : names(flow, keepsNames, prefix));
            }
            // Read from a copy, because the properties of the reverse flow are not converted.
            var copy = new Mm2Properties(text, input.values());
            Optional<String> cycles = enabled.stream()
                    .filter(other ->
                            flow.isReverseOf(other) && Policy.of(copy, other).isDefault())
                    .findFirst()
                    .map(reverse -> prefix(input, copy, reverse, where))
                    .filter(Names::isTopic);
            var mirror = new FlowConversion(properties, flow, cycles, names, notes).mirror();
            mirrors.add(mirror);
            profiles.put(flow.name(), new ProfileConversion(properties, flow, notes).text(mirror));
        }
        notes.addAll(0, naming);
        if (unprefixed > 1) {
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

    /** The class that names the topics of a flow on its target. */
    private record Policy(String name) {
        static final String KEY = "replication.policy.class";

        static Policy of(Mm2Properties properties, Flow flow) {
            return new Policy(properties.ofFlow(flow, KEY, "").orElse(""));
        }

        boolean isDefault() {
            return name.isEmpty() || name.equals("org.apache.kafka.connect.mirror.DefaultReplicationPolicy");
        }

        /** Other classes have the same simple name as that of AWS's samples, and rename topics. */
        boolean isIdentity() {
            return name.endsWith("IdentityReplicationPolicy")
                    || name.equals("com.amazonaws.kafka.samples.CustomMM2ReplicationPolicy");
        }
    }

    private static String unknownNames(Flow flow, Policy policy) {
        return "The names that " + Printable.line(policy.name()) + " gives topics on " + flow.target()
                + " are unknown. Mirror " + flow.name()
                + " keeps the source's names, and mirrorctl start rejects a topic until"
                + " you delete an old one of the same name. Exclude the topics that MirrorMaker 2 has replicated to "
                + flow.source() + " yourself.";
    }

    private static String prefix(Mm2Input input, Mm2Properties properties, Flow flow, String where) {
        return properties.sourceAlias(flow, where).orElse(input.aliases().getOrDefault(flow.source(), flow.source()))
                + properties.ofFlow(flow, "replication.policy.separator", where).orElse(".");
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
                        + " becomes orders. Both topics can exist until clients have moved."
                        + (isPrefix(prefix)
                                ? " To keep the name " + prefix + "orders instead, convert with --keep-prefix."
                                : "");
    }

    private static boolean isPrefix(String text) {
        try {
            return !TopicNames.prefix(text).isEmpty();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static TopicNames prefixed(String file, Flow flow, Policy policy, String prefix) {
        String remedy = "convert without --keep-prefix, and set topic.prefix and the topic patterns in the result";
        if (!policy.isDefault()) {
            throw CliError.BAD_FILE.withRemedy(
                    remedy,
                    file,
                    "the topic names of replication.policy.class " + Printable.line(policy.name()) + " in "
                            + flow.name() + " are unknown");
        }
        try {
            return new TopicNames("", TopicNames.prefix(prefix));
        } catch (IllegalArgumentException e) {
            throw CliError.BAD_FILE.withRemedy(
                    remedy, file, "the topic prefix of " + flow.name() + " is " + e.getMessage());
        }
    }

    private static String prefixedNames(Flow flow, String prefix) {
        return "Topics are named as by MirrorMaker 2, such as " + prefix + "orders on " + flow.target()
                + ", but have the source's offsets. mirrorctl start rejects a topic until you stop MirrorMaker 2 and delete"
                + " the old one, so its consumers must pause. Topic patterns include the prefix.";
    }
}
