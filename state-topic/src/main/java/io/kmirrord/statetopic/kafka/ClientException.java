// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.jspecify.annotations.Nullable;

/**
 * A client of Kafka cannot be created or has no valid token, which is not the fault of a broker. Kafka wraps the reason in generic
 * exceptions, and the JDK's login turns it into the text of a stack trace. The message is that reason on one line.
 */
public final class ClientException extends KafkaException {
    private static final long serialVersionUID = 1L;

    private static final String FILE = "{file}";
    private static final String CAUSED_BY = "Caused by: ";

    /** As Kafka's login handler and Strimzi's report it. */
    private static final Pattern STATUS = Pattern.compile(
            "(?:response code|failed with status) (\\d{3})(?: and error (?:message|response) (\\{.+}))?");

    private static final Pattern NETWORK = Pattern.compile(
            "java\\.net\\.(Connect|Socket|SocketTimeout|UnknownHost|NoRouteToHost|PortUnreachable)Exception");
    private static final Pattern NOT_ALLOWED =
            Pattern.compile("Invalid value (\\S+) for configuration .*Update the system property '([\\w.]+)'");
    private static final Pattern CLASS_NAME =
            Pattern.compile("^(?:[a-z0-9]+\\.)+(?:(?:Kafka|Config|Login)Exception: )?");
    private static final Pattern URL = Pattern.compile("(https?://)(?:[^/\\s]*@)?([^\\s?]*)(\\?\\S*?(?=:?\\s|$))?");

    /** The causes that callers treat differently. */
    public enum Kind {
        /** The token endpoint or KDC is unreachable or failing, which says nothing about the credentials. */
        UNAVAILABLE,
        /** The token endpoint or KDC rejected the credentials. */
        REJECTED,
        /** The settings, a file that they name, or the JVM's options are wrong. */
        INVALID
    }

    private final Kind kind;
    private final String remedy;

    private ClientException(Kind kind, String message, String remedy, Throwable cause) {
        super(withoutSecrets(message), cause);
        this.kind = kind;
        this.remedy = withoutSecrets(remedy);
    }

    public Kind kind() {
        return kind;
    }

    /** Returns what to do, where {@code file} names the place of the client's settings. */
    public String remedy(String file) {
        return remedy.replace(FILE, file);
    }

    /** Returns the one among an error and its causes. */
    public static Optional<ClientException> in(Throwable error) {
        return causes(error).stream()
                .filter(ClientException.class::isInstance)
                .map(ClientException.class::cast)
                .findFirst();
    }

    /** Creates a client, and explains a failure. Blocks while the client obtains its first token or ticket. */
    static <C> C explaining(Map<String, Object> properties, Function<Map<String, Object>, C> factory) {
        try {
            return factory.apply(properties);
        } catch (KafkaException | IllegalArgumentException e) {
            throw causes(e).stream().anyMatch(LoginException.class::isInstance)
                    ? ofLogin(e, properties.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL))
                    : ofSettings(e);
        }
    }

    /** @param tokenUrl null for a client without one */
    static ClientException ofLogin(Throwable error, @Nullable Object tokenUrl) {
        String root = root(error);
        Matcher status = STATUS.matcher(root);
        boolean responded = status.find();
        String text = (tokenUrl == null ? "cannot obtain credentials: " : "cannot get a token from " + tokenUrl + ": ")
                + (responded
                        ? "HTTP status " + status.group(1) + (status.group(2) == null ? "" : " " + status.group(2))
                        : CLASS_NAME.matcher(root).replaceFirst(""));
        if (responded
                ? status.group(1).matches("5..|408|429")
                : NETWORK.matcher(root).lookingAt()) {
            return new ClientException(
                    Kind.UNAVAILABLE,
                    text,
                    "check the " + (tokenUrl == null && !responded ? "KDC or " : "")
                            + "authorization server and the network to it; the credentials were not rejected",
                    error);
        }
        if (root.contains("certification path")) {
            return new ClientException(
                    Kind.INVALID,
                    text,
                    "add the token endpoint's certificate authority as the options ssl.truststore.location and"
                            + " ssl.truststore.type of sasl.jaas.config in " + FILE,
                    error);
        }
        return new ClientException(Kind.REJECTED, text, "correct the sasl.* settings in " + FILE, error);
    }

    private static ClientException ofSettings(RuntimeException error) {
        String root = CLASS_NAME.matcher(root(error)).replaceFirst("");
        Matcher forbidden = NOT_ALLOWED.matcher(root);
        if (forbidden.find()) {
            String allowed = System.getProperty(forbidden.group(2), "");
            return new ClientException(
                    Kind.INVALID,
                    "Kafka's client may not use " + forbidden.group(1),
                    "set -D" + forbidden.group(2) + "=" + (allowed.isBlank() ? "" : allowed + ",") + forbidden.group(1)
                            + " in MIRRORCTL_JVM_OPTIONS for mirrorctl, or in jvm.options for the daemon",
                    error);
        }
        if (root.contains("io.strimzi.kafka.oauth.client.")) {
            return new ClientException(
                    Kind.INVALID,
                    "Strimzi's OAuth library is not installed",
                    "use Kafka's own handler in " + FILE + ": set sasl.login.callback.handler.class="
                            + TokenRequests.HANDLER
                            + ", and replace the options oauth.token.endpoint.uri, oauth.client.id,"
                            + " oauth.client.secret and oauth.scope with the settings sasl.oauthbearer.token.endpoint.url,"
                            + " sasl.oauthbearer.client.credentials.client.id,"
                            + " sasl.oauthbearer.client.credentials.client.secret and sasl.oauthbearer.scope",
                    error);
        }
        // With a misplaced quote, the part of the entry that Kafka's parser quotes can be a password.
        boolean quotesEntry = root.endsWith("' in JAAS config");
        return new ClientException(
                Kind.INVALID,
                quotesEntry ? "sasl.jaas.config is not of the form MODULE required option=\"value\" ...;" : root,
                "correct the property in " + FILE,
                error);
    }

    private static List<Throwable> causes(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause).toList();
    }

    /** Returns the class and the first line of the root cause, which can be the last cause of a printed stack trace. */
    private static String root(Throwable error) {
        List<Throwable> causes = causes(error);
        List<String> lines = causes.getLast().toString().lines().toList();
        return lines.stream()
                .filter(line -> line.startsWith(CAUSED_BY))
                .map(line -> line.substring(CAUSED_BY.length()))
                .reduce(lines.get(0), (outer, inner) -> inner);
    }

    /** Some endpoints take a key in the query of their URL. */
    private static String withoutSecrets(String text) {
        return URL.matcher(text).replaceAll(url -> url.group(3) == null ? "$1$2" : "$1$2?...");
    }
}
