// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.statetopic.kafka.Jaas;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * The contents of an Authorization header. They prove nothing until a broker has accepted them. Immutable.
 *
 * @param secret a password, or a JWT if {@code bearer}
 */
public record Credentials(String user, String secret, boolean bearer) {
    private static final Pattern HEADER = Pattern.compile("(?i)(Basic|Bearer) +([a-z0-9._~+/-]+=*)");
    private static final Pattern USER = Pattern.compile("\\P{C}{1,256}");
    private static final Pattern SECRET = Pattern.compile("\\P{Cc}+");
    private static final Set<String> PASSWORD_MECHANISMS = Set.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    /**
     * Reads a header.
     *
     * @param claim of a JWT, from which the brokers take the principal
     * @throws CliException API_UNAUTHENTICATED
     */
    public static Credentials of(String header, String claim) {
        Matcher parts = HEADER.matcher(header);
        if (!parts.matches()) {
            throw CliError.API_UNAUTHENTICATED.with("the request has no Basic or Bearer credentials");
        }
        try {
            Credentials read =
                    parts.group(1).equalsIgnoreCase("Basic") ? basic(parts.group(2)) : token(parts.group(2), claim);
            if (!USER.matcher(read.user).matches()
                    || !SECRET.matcher(read.secret).matches()) {
                throw malformed(claim);
            }
            return read;
        } catch (IllegalArgumentException | IOException e) {
            // The cause would quote the credentials.
            throw malformed(claim);
        }
    }

    private static CliException malformed(String claim) {
        return CliError.API_UNAUTHENTICATED.with(
                "the credentials are neither USER:PASSWORD nor a JWT with the claim " + claim);
    }

    private static Credentials basic(String encoded) {
        String[] parts = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2);
        return new Credentials(parts[0], parts.length == 2 ? parts[1] : "", false);
    }

    private static Credentials token(String jwt, String claim) throws IOException {
        String[] parts = jwt.split("\\.", -1);
        String user = parts.length == 3
                ? Json.MAPPER
                        .readTree(Base64.getUrlDecoder().decode(parts[1]))
                        .path(claim)
                        .asText()
                : "";
        return new Credentials(user, jwt, true);
    }

    public String principal() {
        return "User:" + user;
    }

    /** Returns client properties without their TLS certificate. */
    static Map<String, Object> withoutCertificate(Map<String, Object> server) {
        Map<String, Object> client = new HashMap<>(server);
        client.keySet().removeIf(key -> key.startsWith("ssl.keystore.") || key.equals("ssl.key.password"));
        return client;
    }

    /**
     * Returns the server's client properties with this identity instead of the server's own.
     *
     * @param certificate whether the server's TLS certificate stays, from which a custom principal builder could take the principal
     */
    Map<String, Object> replacing(Map<String, Object> server, boolean certificate) {
        requireSasl(server);
        Map<String, Object> client = certificate ? new HashMap<>(server) : withoutCertificate(server);
        client.keySet().removeIf(key -> key.startsWith("sasl."));
        if (bearer) {
            client.put(SaslConfigs.SASL_MECHANISM, OAuthBearerLoginModule.OAUTHBEARER_MECHANISM);
            client.put(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, ForwardedToken.class);
            client.put(SaslConfigs.SASL_JAAS_CONFIG, jaas(OAuthBearerLoginModule.class));
        } else {
            String own = String.valueOf(server.get(SaslConfigs.SASL_MECHANISM)).strip();
            client.put(SaslConfigs.SASL_MECHANISM, PASSWORD_MECHANISMS.contains(own) ? own : "SCRAM-SHA-512");
            client.put(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    jaas(own.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class));
        }
        return client;
    }

    /** Any other listener would ignore the credentials, and accept every caller. */
    static void requireSasl(Map<String, Object> server) {
        String protocol = server.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                .toString();
        if (!protocol.toUpperCase(Locale.ROOT).startsWith("SASL_")) {
            throw CliError.CANNOT_SERVE.withRemedy(
                    "connect the server to a SASL_SSL or SASL_PLAINTEXT listener",
                    "a listener with security.protocol " + protocol + " cannot authenticate callers");
        }
    }

    /** With an octal escape for the dollar sign, a value cannot name a config provider, which would read a file. */
    private String jaas(Class<?> module) {
        return Jaas.entry(module.getName(), Map.of("username", user, "password", secret))
                .replace("$", "\\044");
    }

    @Override
    public String toString() {
        return bearer ? "Bearer credentials" : "Basic credentials";
    }
}
