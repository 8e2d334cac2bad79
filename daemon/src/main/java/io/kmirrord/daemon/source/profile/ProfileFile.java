// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SettingsReader;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.security.KafkaSecurity;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.TopicPatterns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of a profile: an allow-list of keys, none of whose values names a class. Secrets are in files of their own,
 * or inline as in an ordinary {@code client.properties}, which makes the profile a secret file.
 *
 * @param where the file and its host, for operators
 */
record ProfileFile(Path file, TrustedFiles files, String where) {
    private static final Logger LOG = LoggerFactory.getLogger(ProfileFile.class);
    private static final List<String> EVERY_TOPIC = List.of(".*");

    /**
     * Reads the profile and every file that it names.
     *
     * @throws SettingsException with every problem; never a secret
     */
    SourceProfile read() throws SettingsException {
        ClientProperties client = new ClientProperties(properties());
        List<String> problems = new ArrayList<>(client.problems());
        try {
            files.check(file, client.hasSecret());
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        if (!problems.isEmpty()) {
            // The settings are incomplete, so further checks would only report consequences of these problems.
            throw new SettingsException(problems);
        }
        SettingsReader keys = new SettingsReader(client.settings());
        List<Endpoint> bootstrap = keys.required("bootstrap.servers", List.of(), ProfileFile::endpoints);
        AddressMap addresses =
                keys.optional("address.map", AddressMap.identity(), text -> AddressMap.parse(withoutUser(text)));
        TopicPatterns topics =
                keys.optional("topics", TopicPatterns.parse(EVERY_TOPIC), text -> TopicPatterns.parse(split(text)));
        List<AclRule> acls = keys.optional("acls.allowed", List.of(), AclRule::list);
        String stateTopic = keys.optional("state.topic", "", ProfileFile::stateTopic);
        Duration idle = keys.optional(
                ClientKeys.IDLE, WireConfig.DEFAULT_IDLE, text -> Duration.ofMillis(Long.parseLong(text)));
        NamedFiles named = new NamedFiles(keys, files, client.inline());
        Map<String, Object> security = new HashMap<>();
        Protocol protocol = Protocol.from(keys);
        SourceSettings.checkListeners(keys, "security.protocol", protocol.name());
        security.put("security.protocol", protocol.name());
        security.putAll(new TlsKeys(keys, named).read(protocol));
        security.putAll(new SaslKeys(keys, named).read(protocol));
        throwProblems(keys, client.settings());
        KafkaSecurity login = login(security, client.settings());
        if (!client.ignored().isEmpty()) {
            LOG.info(
                    "Source profile {}: ignoring client settings that do not apply to mirroring: {}",
                    file,
                    String.join(", ", client.ignored()));
        }
        return new SourceProfile(
                bootstrap,
                addresses,
                security,
                login,
                SourcePolicy.of(topics, new AclSettings(true, acls, List.of(), 0), where),
                files.digest(),
                stateTopic,
                idle);
    }

    @SuppressWarnings("UnusedException") // Its message quotes the values.
    private static void throwProblems(SettingsReader keys, Map<String, String> settings) throws SettingsException {
        try {
            keys.throwProblems();
        } catch (SettingsException e) {
            throw new SettingsException(e.details().stream()
                    .map(problem -> Withheld.value(problem, settings))
                    .toList());
        }
    }

    /** Reads the stores: a profile whose certificates cannot be read cannot be used either. */
    private static KafkaSecurity login(Map<String, Object> security, Map<String, String> settings)
            throws SettingsException {
        try {
            return KafkaSecurity.of(security);
        } catch (IllegalArgumentException e) {
            throw new SettingsException(List.of(Withheld.tlsNames(String.valueOf(e.getMessage()), settings)));
        }
    }

    private Map<String, String> properties() throws SettingsException {
        try {
            return OperatorFiles.properties(files.read(file, false), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new SettingsException(List.of(OperatorFiles.explain(file, e)));
        } catch (IllegalArgumentException e) {
            throw new SettingsException(List.of(String.valueOf(e.getMessage())));
        }
    }

    private static List<Endpoint> endpoints(String text) {
        return SourceSettings.endpoints(withoutUser(text)).stream()
                .map(Endpoint::parse)
                .toList();
    }

    /** Otherwise {@code secret@host} would be a host name, which every connection error repeats. */
    private static String withoutUser(String addresses) {
        if (addresses.contains("@")) {
            throw new IllegalArgumentException(
                    "it contains @; accepted: host:port without credentials; set sasl.username and sasl.password.file instead");
        }
        return addresses;
    }

    private static String stateTopic(String name) {
        if (!Names.isTopic(name) || name.equals(StateTopicConfig.DEFAULT_PROGRESS_TOPIC)) {
            throw new IllegalArgumentException("not a state topic; accepted: the state.topic of the source's daemons");
        }
        return name;
    }

    private static List<String> split(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::trim).toList();
    }
}
