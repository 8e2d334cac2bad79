// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.apply.YamlNode;
import io.kmirrord.cli.apply.YamlNode.Kind;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.mm2.Connector.Entry;
import io.kmirrord.cli.mm2.Connector.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Recognises the format of a MirrorMaker 2 configuration by its content, and finds its connectors. For one file. */
final class Mm2Formats {
    private static final String CLASS = "connector.class";
    private static final Pattern JSON = Pattern.compile("[\\[{]|/[/*]");
    private static final Pattern YAML = Pattern.compile("(?m)^[ \\t-]*+(kind|config)[ \\t]*+:(\\s|$)");

    private final String file;
    private final ConnectorFlows flows;
    private final List<Connector> connectors = new ArrayList<>();

    private Mm2Formats(String file) {
        this.file = file;
        this.flows = new ConnectorFlows(file);
    }

    /**
     * Reads properties of the dedicated mode or of one connector, connectors as JSON, or Strimzi resources.
     *
     * @param file its name, for messages
     * @throws IOException if properties are malformed
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE, if JSON or YAML is malformed
     */
    static Mm2Input read(String file, String text) throws IOException {
        Mm2Formats formats = new Mm2Formats(file);
        if (JSON.matcher(text.stripLeading()).lookingAt()) {
            JsonFactory json = JsonFactory.builder()
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .build();
            formats.documents(json, text).forEach(formats::find);
        } else if (YAML.matcher(text).find()) {
            formats.documents(YamlNode.yaml(), text).forEach(formats::find);
        } else {
            Map<String, String> properties = OperatorFiles.properties(text);
            Map<String, String> labels = Secrets.labels(text, properties);
            if (properties.containsKey("clusters") || !properties.containsKey(CLASS)) {
                return Mm2Input.dedicated(properties, labels);
            }
            new Mm2Text(file, text, labels)
                    .requirePlain(CLASS, properties.getOrDefault(CLASS, "").trim());
            Map<String, Entry> config = new TreeMap<>();
            properties.forEach((key, value) -> config.put(key, new Entry(labels.getOrDefault(key, ""), value)));
            Role.of(properties.getOrDefault(CLASS, ""))
                    .ifPresent(type -> formats.connectors.add(new Connector(type, config)));
        }
        formats.flows.add(formats.connectors, false);
        return formats.flows.input();
    }

    /** Reports only the position of a syntax error: the parser's message quotes the text, which can be a password. */
    private List<YamlNode> documents(JsonFactory format, String text) {
        try {
            return YamlNode.documents(format, text);
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            throw CliError.BAD_FILE.withRemedy(
                    "correct the syntax, or export the configuration again from Kafka Connect or with kubectl get -o yaml",
                    file,
                    "invalid " + format.getFormatName()
                            + (at == null ? "" : " near line " + at.getLineNr() + ", column " + at.getColumnNr()));
        }
    }

    /** Searches lists and wrappers too, such as a Kubernetes List or the response of GET /connectors?expand=info. */
    private void find(YamlNode node) {
        String kind = Nodes.text(node, "kind");
        if (kind.equals("KafkaMirrorMaker2")) {
            rejectAliases(Nodes.at(node, "spec"));
            new StrimziResource(file, node, flows).read();
        } else if (kind.equals("KafkaConnector")) {
            connector(
                    Nodes.text(node, "metadata", "name"),
                    Nodes.text(node, "spec", "class"),
                    Nodes.at(node, "spec", "config"));
        } else if (Nodes.has(node, "config", CLASS)) {
            connector(Nodes.text(node, "name"), Nodes.text(node, "config", CLASS), Nodes.at(node, "config"));
        } else if (Nodes.has(node, CLASS)) {
            connector(Nodes.text(node, "name"), Nodes.text(node, CLASS), node);
        } else {
            node.children().forEach(this::find);
        }
    }

    private void connector(String name, String connectorClass, YamlNode config) {
        String label = name.isEmpty() ? "connector " + (connectors.size() + 1) : name;
        Optional<Role> type = Role.of(connectorClass);
        if (type.isPresent()) {
            rejectAliases(config);
            connectors.add(new Connector(type.get(), Nodes.entries(config, label + ": ")));
        } else {
            flows.settle(label, PropertyResult.noEquivalent("not a connector of MirrorMaker 2"));
        }
    }

    private void rejectAliases(YamlNode node) {
        if (node.kind() == Kind.ALIAS || node.key().equals("<<")) {
            throw CliError.BAD_FILE.withRemedy(
                    "replace the alias with its value, or export the resource with kubectl get -o yaml",
                    file,
                    "line " + node.line() + " has a YAML alias or merge key, which is not supported");
        }
        node.children().forEach(this::rejectAliases);
    }
}
