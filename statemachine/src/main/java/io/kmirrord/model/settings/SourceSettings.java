// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source of a mirror: the name of a profile that the daemons' hosts have, or addresses of a source in plain text. Immutable.
 *
 * @param profile the file NAME.properties on each host has the source's addresses and credentials; empty if the source is named by its
 *     addresses
 * @param bootstrap host:port or [v6]:port; empty with a profile
 * @param addressMap advertised=reachable, comma-separated; empty: none; always empty with a profile
 * @param metadataPollMs how often topics and leaders are requested
 * @param topicNames maps the source's topic names to those on the destination
 */
public record SourceSettings(
        String profile,
        List<String> bootstrap,
        String addressMap,
        long metadataPollMs,
        long connectTimeoutMs,
        long requestTimeoutMs,
        TopicNames topicNames) {
    public static final String PROFILE = "source.profile";
    public static final String BOOTSTRAP = "source.bootstrap.servers";
    /** The settings that hold the source's address, for messages. */
    public static final String WHERE = "bootstrap.servers of its profile, or " + BOOTSTRAP + " of the mirror";

    private static final Pattern ENDPOINT = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^\\s:,=\\[\\]]+):([0-9]{1,5})");
    /** Kafka's clients accept a listener name before each address, and ignore it. */
    private static final Pattern LISTENER = Pattern.compile("^[a-zA-Z][a-zA-Z0-9_-]*://");

    private static final Pattern TLS_LISTENER = Pattern.compile("(?i)(^|[\\s,])(SASL_)?SSL://");
    private static final Pattern SECURED_LISTENER = Pattern.compile("(?i)(^|[\\s,])(SSL|SASL_SSL|SASL_PLAINTEXT)://");
    private static final int MAX_PORT = 65_535;

    public SourceSettings {
        bootstrap = List.copyOf(bootstrap);
    }

    static SourceSettings from(SettingsReader reader) {
        boolean profile = reader.isSet(PROFILE);
        boolean addresses = reader.isSet(BOOTSTRAP);
        if (profile == addresses) {
            reader.problem(
                    PROFILE,
                    PROFILE + " and " + BOOTSTRAP + " are " + (profile ? "both set" : "missing")
                            + "; accepted: one of them");
        }
        if (hasSecuredListener(reader.optional(BOOTSTRAP, "", text -> text))) {
            reader.problem(
                    BOOTSTRAP,
                    BOOTSTRAP + " names a TLS or SASL listener, but a source that is specified by address is"
                            + " plaintext; create a source profile with security.protocol (docs/deploy/sources.md) and specify its name");
        }
        if (profile && reader.isSet(MirrorSetting.SOURCE_ADDRESS_MAP.key())) {
            // An address map would send the profile's credentials to any host that a record names.
            reader.problem(
                    MirrorSetting.SOURCE_ADDRESS_MAP.key(),
                    MirrorSetting.SOURCE_ADDRESS_MAP.key() + " cannot be combined with " + PROFILE
                            + "; set address.map in the source profile instead");
        }
        return new SourceSettings(
                reader.get(MirrorSetting.SOURCE_PROFILE),
                reader.get(MirrorSetting.SOURCE_BOOTSTRAP),
                reader.get(MirrorSetting.SOURCE_ADDRESS_MAP),
                reader.get(MirrorSetting.SOURCE_METADATA_POLL),
                reader.get(MirrorSetting.SOURCE_CONNECT_TIMEOUT),
                reader.get(MirrorSetting.SOURCE_REQUEST_TIMEOUT),
                TopicNames.from(reader));
    }

    /** Returns the setting for a source as an operator names it: by its profile, or by addresses, which have colons. */
    public static String keyOf(String named) {
        return named.contains(":") ? BOOTSTRAP : PROFILE;
    }

    /** Returns the source that settings name, for operators; even if the settings are unusable. */
    public static String name(Map<String, String> config) {
        return config.getOrDefault(PROFILE, config.getOrDefault(BOOTSTRAP, "-"));
    }

    /**
     * Splits and checks a list of host:port, and removes listener prefixes such as {@code PLAINTEXT://}.
     *
     * @throws IllegalArgumentException naming the invalid entry
     */
    public static List<String> endpoints(String text) {
        List<String> endpoints = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            endpoints.add(endpoint(LISTENER.matcher(part.trim()).replaceFirst("")));
        }
        return endpoints;
    }

    static boolean hasSecuredListener(String servers) {
        return SECURED_LISTENER.matcher(servers).find();
    }

    /**
     * Records a problem if {@code bootstrap.servers} has a prefix such as {@code SSL://} while the connection is not encrypted: the
     * operator expects TLS, and the prefix does not enable it.
     *
     * @param protocolKey the setting that enables TLS
     * @param protocol its value
     */
    public static void checkListeners(SettingsReader reader, String protocolKey, String protocol) {
        String servers = reader.optional("bootstrap.servers", "", text -> text);
        if (TLS_LISTENER.matcher(servers).find()
                && !protocol.toUpperCase(Locale.ROOT).endsWith("SSL")) {
            reader.problem(
                    protocolKey,
                    "bootstrap.servers names a TLS listener, but " + protocolKey + " is " + protocol + "; set "
                            + protocolKey + " to SSL or SASL_SSL, or remove the prefix");
        }
    }

    private static String endpoint(String text) {
        Matcher matcher = ENDPOINT.matcher(text);
        if (!matcher.matches()
                || Integer.parseInt(matcher.group(2)) > MAX_PORT
                || matcher.group(2).equals("0")) {
            throw new IllegalArgumentException("'" + text + "'; accepted: host:port, [v6]:port, port 1 to " + MAX_PORT);
        }
        return text;
    }

    /**
     * Checks an address map.
     *
     * @throws IllegalArgumentException naming the part that is wrong
     */
    public static String addresses(String text) {
        for (String part : text.split(",", -1)) {
            String[] sides = part.trim().split("=", -1);
            if (sides.length != 2) {
                throw new IllegalArgumentException("'" + part.trim() + "'; accepted: advertised:port=reachable:port");
            }
            endpoint(sides[0].trim());
            endpoint(sides[1].trim());
        }
        return text;
    }
}
