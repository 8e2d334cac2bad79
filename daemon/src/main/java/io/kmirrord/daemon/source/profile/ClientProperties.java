// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Translates the keys of an ordinary {@code client.properties} to those of a profile, so that both pass the same checks.
 * Inline secrets are kept apart from the settings, whose values messages may quote. Confined to one thread.
 */
final class ClientProperties {
    private static final String MECHANISM = "sasl.mechanism";
    private static final String FILE = ".file";
    private static final Set<String> SECRETS = Set.of(
            "ssl.truststore.password",
            "ssl.keystore.password",
            "ssl.key.password",
            OAuthKeys.TRUST + "password",
            OAuthKeys.KEYS + "password",
            OAuthKeys.KEY_PASSWORD,
            OAuthKeys.SECRET);
    /** Keys, also ignored ones, whose value makes the profile a secret file. */
    private static final Pattern SECRET_KEY = Pattern.compile(
            "(?!sasl\\.oauthbearer\\.extension\\.).*\\.(password|secret|user\\.info|token|keystore\\.key)");
    /** A stray backslash joins the next line, which may hold a secret, to a value. */
    private static final Pattern JOINED_SECRET =
            Pattern.compile("(?i)(password|secret|jaas\\.config|keystore\\.key|user\\.info)\\s*=");

    /** Keys that messages may repeat: a continued line that lost its backslash is parsed as a key, too. */
    private static final Pattern PRINTABLE_KEY =
            Pattern.compile("topics?|acks|retries|[A-Za-z]{1,20}\\.[A-Za-z0-9._-]+");

    private static final Pattern AWS_LIBRARY = Pattern.compile("AWS_MSK_IAM|software\\.amazon\\.msk\\.");

    private final Map<String, String> settings = new TreeMap<>();
    private final Map<String, String> inline = new TreeMap<>();
    private final List<String> ignored = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private boolean hasSecret;

    ClientProperties(Map<String, String> file) {
        // Kafka's clients trim every value, passwords included.
        file.forEach((key, value) -> add(key, value.trim()));
        String jaas = settings.remove(JaasOptions.KEY);
        if (jaas != null && !jaas.isEmpty()) {
            login(jaas);
        }
        tokenFile();
        // Kafka's clients ignore a type without a store, and earlier releases accepted it.
        settings.computeIfPresent(
                OAuthKeys.TRUST + "type",
                (key, type) -> settings.containsKey(OAuthKeys.TRUST + "location") ? type : null);
        // A dump of a client's configuration has this default with every mechanism.
        if (!settings.containsKey(OAuthKeys.URL) && "false".equalsIgnoreCase(settings.get(OAuthKeys.ENCODED))) {
            settings.remove(OAuthKeys.ENCODED);
            ignored.add(OAuthKeys.ENCODED);
        }
    }

    /** Returns the settings in the keys of a profile. */
    Map<String, String> settings() {
        return settings;
    }

    /** Returns the inline secrets, by the key that would name their file. */
    Map<String, String> inline() {
        return inline;
    }

    /** Returns the keys that have no effect. */
    List<String> ignored() {
        return ignored;
    }

    /** Returns the problems, one line each; never a secret. */
    List<String> problems() {
        return problems.stream().distinct().toList();
    }

    /** Returns whether the file contains a secret, whether or not the daemon uses it. */
    boolean hasSecret() {
        return hasSecret;
    }

    private void add(String key, String value) {
        hasSecret |= !value.isEmpty() && SECRET_KEY.matcher(key).matches();
        if (SECRETS.contains(key)) {
            if (!value.isEmpty()) {
                inline.put(key + FILE, value);
            }
        } else if (key.startsWith("sasl.") && AWS_LIBRARY.matcher(value).lookingAt()) {
            problems.add("AWS's IAM library is not supported; for Amazon MSK, replace the sasl.* lines with "
                    + MECHANISM + "=OAUTHBEARER, " + OAuthKeys.AWS_REGION + " and " + OAuthKeys.AWS_FILE
                    + "; see docs/deploy/sources.md");
        } else if (!PRINTABLE_KEY.matcher(key).matches()) {
            problems.add("a line does not start with a valid key (not shown, because it may be part of a secret); start"
                    + " comments with #, and end each continued line with a backslash as its last character");
        } else {
            switch (ClientKeys.use(key, value)) {
                case READ -> read(key, value);
                case IGNORED -> {
                    hasSecret |= JOINED_SECRET.matcher(value).find();
                    ignored.add(key);
                }
                case REJECTED -> problems.add(ClientKeys.rejection(key));
            }
        }
    }

    private void read(String key, String value) {
        if (!key.equals(JaasOptions.KEY) && JOINED_SECRET.matcher(value).find()) {
            problems.add(key + " continues into a line with a secret; put each setting on its own line, and remove the"
                    + " backslash at the end of this one");
        } else {
            settings.put(key, value);
        }
    }

    private void login(String text) {
        JaasOptions jaas;
        try {
            jaas = JaasOptions.parse(text);
        } catch (IllegalArgumentException e) {
            problems.add(JaasOptions.KEY + ": " + e.getMessage());
            return;
        }
        String mechanism = settings.getOrDefault(MECHANISM, "");
        if (mechanism.isEmpty() && jaas.mechanisms().contains("GSSAPI")) {
            // The default of Kafka's clients.
            settings.put(MECHANISM, "GSSAPI");
        } else if (!jaas.mechanisms().contains(mechanism)) {
            problems.add(MECHANISM + " does not match the login module in " + JaasOptions.KEY + "; accepted: "
                    + String.join(", ", jaas.mechanisms()));
        }
        jaas.settings().forEach((key, value) -> {
            boolean secret = SECRET_KEY.matcher(key).matches();
            hasSecret |= secret;
            String other = secret ? inline.put(key + FILE, value) : settings.put(key, value);
            if (other != null && !other.isEmpty() && !other.equals(value)) {
                problems.add(key + " and " + JaasOptions.KEY + " specify different values; remove one of them");
            }
        });
    }

    /** Kafka's clients name a token file by a URL. */
    private void tokenFile() {
        String url = settings.getOrDefault(OAuthKeys.URL, "");
        if (url.startsWith("file:/") && !settings.containsKey(OAuthKeys.FILE)) {
            settings.remove(OAuthKeys.URL);
            try {
                settings.put(OAuthKeys.FILE, URI.create(url).getPath());
            } catch (IllegalArgumentException e) {
                problems.add(OAuthKeys.URL + " is not a valid URL; set " + OAuthKeys.FILE + " to the path instead");
            }
        }
    }
}
