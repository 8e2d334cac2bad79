// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the source profile of a flow. Secrets are never printed: the profile names the files that must contain them. Keys
 * that the protocol or the mechanism does not use are left out, because the daemon rejects them.
 */
final class ProfileConversion {
    static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";
    static final String CLIENT_ID = "sasl.oauthbearer.client.credentials.client.id";
    static final String AUDIENCE = "sasl.oauthbearer.audience";
    static final String CLIENT_SECRET = "sasl.oauthbearer.client.credentials.client.secret";

    private static final String JAAS = "sasl.jaas.config";
    private static final String PROTOCOL = "security.protocol";
    private static final Pattern EXTENSION = Pattern.compile("(?:extension_|oauth\\.sasl\\.extension\\.)(.*)");
    private static final String HERE = "the source profile";
    private static final Pattern MSK_REGION =
            Pattern.compile("\\.kafka(?:-serverless)?\\.([a-z0-9-]++)\\.amazonaws\\.com");
    private static final Pattern OPTION =
            Pattern.compile("(?<![\\w.])([\\w.]++)\\s*=\\s*(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*)'|([^\\s;\"']+))");

    private final Mm2Properties properties;
    private final Flow flow;
    private final List<String> notes;
    private final List<String> lines = new ArrayList<>();

    /** @param notes receives notes for the operator */
    ProfileConversion(Mm2Properties properties, Flow flow, List<String> notes) {
        this.properties = properties;
        this.flow = flow;
        this.notes = notes;
    }

    String text(MirrorDefinition mirror) {
        add("bootstrap.servers", value("bootstrap.servers").orElse(""));
        String protocol = protocol();
        if (protocol.endsWith("SSL")) {
            store("ssl.truststore.", List.of("certificates"), "ca.pem");
            if (store("ssl.keystore.", List.of("certificate.chain", "key"), "client.pem")) {
                password("ssl.key.password");
            }
            List.of("ssl.protocol", "ssl.enabled.protocols", "ssl.cipher.suites")
                    .forEach(this::take);
        }
        if (protocol.startsWith("SASL")) {
            login(protocol.endsWith("SSL"));
        }
        var settings = mirror.settings();
        if (settings != null && settings.containsKey("acls.include")) {
            add("acls.allowed", settings.get("acls.include"));
        }
        return String.join("\n", lines);
    }

    /** A line that is left empty would mean PLAINTEXT, so a value from a config provider is assumed to be the strictest. */
    private String protocol() {
        String protocol = value(PROTOCOL).orElse("");
        if (protocol.contains("${")) {
            lines.add("# assumed; check it against " + Printable.line(protocol));
            protocol = "SASL_SSL";
        }
        if (!protocol.isEmpty()) {
            add(PROTOCOL, protocol);
        }
        return protocol.toUpperCase(Locale.ROOT);
    }

    /** Returns whether the store is configured. Certificates and keys that are inline text belong in a PEM file. */
    private boolean store(String prefix, List<String> inline, String name) {
        String location = prefix + "location";
        List<String> origins = inline.stream()
                .flatMap(key -> properties
                        .ofSource(flow, prefix + key, location + " of " + HERE)
                        .map(value -> origin(value, prefix + key))
                        .stream())
                .toList();
        if (!origins.isEmpty()) {
            file(location, String.join(" and ", origins), name);
            return true;
        }
        if (!take(location)) {
            return false;
        }
        take(prefix + "type");
        password(prefix + "password");
        return true;
    }

    private void password(String key) {
        properties
                .ofSource(flow, key, key + ".file of " + HERE)
                .filter(value -> !value.isEmpty())
                .ifPresent(value -> secret(key, origin(value, key)));
    }

    private void login(boolean tls) {
        String mechanism = value("sasl.mechanism").orElse("GSSAPI");
        if (isIam(mechanism)) {
            iam(tls);
            return;
        }
        add("sasl.mechanism", mechanism.contains("${") ? mechanism : mechanism.toUpperCase(Locale.ROOT));
        Map<String, String> options = options();
        switch (mechanism.toUpperCase(Locale.ROOT)) {
            case "GSSAPI" -> {
                add("sasl.kerberos.keytab", options.getOrDefault("keyTab", ""));
                add("sasl.kerberos.principal", options.getOrDefault("principal", ""));
                either("sasl.kerberos.service.name", options, "serviceName")
                        .ifPresent(name -> add("sasl.kerberos.service.name", name));
            }
            case "OAUTHBEARER" -> oauth(options, tls);
            case "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512" -> {
                add("sasl.username", options.getOrDefault("username", ""));
                secret("sasl.password", origin(options.getOrDefault("password", ""), "password in " + JAAS));
                Optional.ofNullable(options.get("tokenauth")).ifPresent(value -> add("sasl.scram.tokenauth", value));
                allowUnencrypted(!tls && mechanism.equalsIgnoreCase("PLAIN"));
            }
            default -> {
                notes.add("The source profile of " + flow.name()
                        + " needs another sasl.mechanism and its credentials: the"
                        + " daemon supports PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER, GSSAPI and Amazon MSK IAM, not "
                        + mechanism
                        + ".");
                properties.unsupported(flow, "sasl.mechanism", "the daemon does not support this mechanism");
                properties.unsupported(flow, JAAS, "the daemon does not support this mechanism");
            }
        }
    }

    /** AWS's library has a mechanism of its own, and callback handlers for OAUTHBEARER. */
    private boolean isIam(String mechanism) {
        boolean handled = false;
        for (String key : List.of("sasl.client.callback.handler.class", "sasl.login.callback.handler.class")) {
            if (properties.peek(flow, key).orElse("").startsWith("software.amazon.msk.")) {
                properties.ofSource(flow, key, "sasl.aws.* of " + HERE);
                handled = true;
            }
        }
        return mechanism.equalsIgnoreCase("AWS_MSK_IAM") || (handled && mechanism.equalsIgnoreCase("OAUTHBEARER"));
    }

    private void iam(boolean tls) {
        Map<String, String> options = options();
        Matcher broker = MSK_REGION.matcher(value("bootstrap.servers").orElse(""));
        add("sasl.mechanism", "OAUTHBEARER");
        String region = broker.find() ? broker.group(1) : "";
        if (!region.isEmpty()) {
            lines.add("# assumed from the brokers' names");
        }
        add("sasl.aws.region", region);
        String identity = Stream.of("awsRoleArn", "awsProfileName")
                .filter(option ->
                        options.containsKey(option) && !Secrets.isIn(option, options.getOrDefault(option, "")))
                .map(option -> option + " " + Printable.line(options.getOrDefault(option, "")))
                .findFirst()
                .orElse("the identity of MirrorMaker 2");
        file("sasl.aws.credentials.file", "the AWS credentials of " + identity, "aws.json");
        notes.add("The source profile of " + flow.name() + " uses Amazon MSK IAM. The daemon does not obtain AWS"
                + " credentials itself: write and renew sasl.aws.credentials.file as in docs/deploy/sources.md.");
        allowUnencrypted(!tls);
    }

    private Map<String, String> options() {
        Map<String, String> options = new TreeMap<>();
        properties
                .ofSource(flow, JAAS, "sasl.* of " + HERE)
                .ifPresent(text -> OPTION.matcher(text)
                        .results()
                        .forEach(option -> options.put(
                                option.group(1),
                                option.group(2) != null
                                        ? option.group(2).replaceAll("\\\\(.)", "$1")
                                        : option.group(3) != null ? option.group(3) : option.group(4))));
        return options;
    }

    private void oauth(Map<String, String> options, boolean tls) {
        String url = either(TOKEN_URL, options, "oauth.token.endpoint.uri").orElse("");
        if (options.containsKey("oauth.access.token.location")) {
            url = "file:" + options.get("oauth.access.token.location");
        }
        if (url.startsWith("file:")) {
            add("sasl.oauthbearer.token.file", url.replaceFirst("^file:/*", "/"));
        } else {
            add(TOKEN_URL, url);
            add(CLIENT_ID, either(CLIENT_ID, options, "clientId").orElse(options.getOrDefault("oauth.client.id", "")));
            secret(
                    CLIENT_SECRET,
                    properties
                            .ofSource(flow, CLIENT_SECRET, CLIENT_SECRET + ".file of " + HERE)
                            .map(value -> origin(value, CLIENT_SECRET))
                            .orElse("the client secret in " + JAAS));
            either("sasl.oauthbearer.scope", options, options.containsKey("scope") ? "scope" : "oauth.scope")
                    .ifPresent(scope -> add("sasl.oauthbearer.scope", scope));
            either(AUDIENCE, options, "oauth.audience").ifPresent(audience -> add(AUDIENCE, audience));
        }
        options.forEach((name, value) -> {
            Matcher extension = EXTENSION.matcher(name);
            if (extension.matches()) {
                add(
                        "sasl.oauthbearer.extension." + extension.group(1),
                        Secrets.isSecretName(extension.group(1)) ? "" : value);
            }
        });
        allowUnencrypted(!tls || url.startsWith("http://"));
    }

    private void allowUnencrypted(boolean needed) {
        if (needed) {
            lines.add("# MirrorMaker 2 sent these credentials without TLS; prefer an encrypted connection");
            add("unencrypted.credentials.allowed", "true");
            notes.add("The source profile of " + flow.name() + " sets unencrypted.credentials.allowed=true, because"
                    + " MirrorMaker 2 sent its credentials without TLS.");
        }
    }

    private Optional<String> either(String key, Map<String, String> options, String option) {
        return value(key).or(() -> Optional.ofNullable(options.get(option)));
    }

    private Optional<String> value(String key) {
        return properties.ofSource(flow, key, HERE).filter(value -> !value.isEmpty());
    }

    /** Converts a property to the key of the same name; returns whether it is set. */
    private boolean take(String key) {
        Optional<String> value = value(key);
        value.ifPresent(text -> add(key, text));
        return value.isPresent();
    }

    /** Without a value, or with one from a provider of Kafka Connect, the line is left to be filled in. */
    private void add(String key, String value) {
        if (Secrets.isIn(key, value)) {
            lines.add("# fill in, without the credentials that this value contains in the converted file:");
            lines.add(key + "=");
        } else if (value.isEmpty() || value.contains("${")) {
            lines.add("# fill in" + (value.isEmpty() ? "" : ", from " + Printable.line(value)) + ":");
            lines.add(key + "=");
        } else {
            lines.add(key + "=" + Printable.line(value).replace("\\", "\\\\"));
        }
    }

    /** Returns where the operator finds a secret, never the secret itself. */
    private static String origin(String value, String otherwise) {
        return value.startsWith(StrimziCluster.REFERENCE)
                ? Printable.line(value.replace("${", "").replace("}", ""))
                : otherwise;
    }

    private void secret(String key, String from) {
        String name = key.replaceFirst("^(ssl|sasl)\\.", "")
                .replace("oauthbearer.client.credentials.", "")
                .replace('.', '-');
        file(key + ".file", from, name);
    }

    private void file(String key, String from, String name) {
        lines.add("# write to this file: " + from);
        lines.add(key + "=/etc/kmirrord/secrets/" + flow.name() + "-" + name);
    }
}
