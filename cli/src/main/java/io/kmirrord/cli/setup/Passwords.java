// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ClientFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The file of all passwords, from which the other secret files derive. A rerun only appends to it. For one thread. */
final class Passwords {
    static final String FILE = "passwords.properties";

    private static final String HEADER = """
            # The password or OAuth client secret of each CLUSTER.USER. `mirrorctl setup` never changes a line.
            # The key FILE holds the password of that key store, and FILE.key that of its key. Write values as in Kafka's client files.
            # After you have filled in or changed a value, run it again to update the other files.
            """;
    private static final int RANDOM_BYTES = 24;

    private final Map<String, String> values;
    private final String stored;
    private final StringBuilder added = new StringBuilder();

    private Passwords(Map<String, String> values, String stored) {
        this.values = values;
        this.stored = stored;
    }

    /** Reads the file of a directory, if it has one. */
    static Passwords read(Path secrets) throws IOException {
        Path file = secrets.resolve(FILE);
        if (Files.notExists(file)) {
            return new Passwords(new TreeMap<>(), "");
        }
        Map<String, String> values = ClientFiles.read(file);
        String text = OperatorFiles.text(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        // The file is written as UTF-8, which would change the value of other bytes.
        return new Passwords(values, ClientFiles.isAscii(text) ? text : HEADER + PropertyText.of("", values));
    }

    /**
     * Adds an account, with a random password if it is new, and otherwise with an empty one for the operator to fill in, as for its key store.
     *
     * @throws io.kmirrord.cli.base.io.CliException SETUP_REJECTED if the user exists and its password is unknown
     */
    void add(Account account) {
        if (Credentials.hasStorePassword(account) && !values.containsKey(account.keyFile())) {
            append(account.keyFile(), "");
        }
        ClusterFacts cluster = account.cluster();
        boolean listed = values.containsKey(account.passwordKey());
        if (!cluster.security().usesPassword() || of(account).isPresent() || (listed && !account.created())) {
            return;
        }
        if (account.created() && cluster.users().contains(account.user())) {
            throw CliError.SETUP_REJECTED.withRemedy(
                    "if an earlier setup created it, pass that run's --secrets. Otherwise choose other names with --user-prefix, or use this user with --principal "
                            + cluster.name() + "." + Account.word(account.role()) + "=" + account.principal(),
                    cluster.name(),
                    "the SCRAM user " + account.user()
                            + " already exists, and a new password would lock out its clients");
        }
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        append(account.passwordKey(), account.created() ? HexFormat.of().formatHex(random) : "");
    }

    private void append(String key, String password) {
        values.put(key, password);
        added.append(PropertyText.line(key, password));
    }

    Optional<String> of(Account account) {
        return of(account.passwordKey());
    }

    Optional<String> of(String key) {
        return Optional.ofNullable(values.get(key)).filter(password -> !password.isEmpty());
    }

    boolean hasAdditions() {
        return !added.isEmpty();
    }

    /** Returns the file's new content. */
    String text() {
        return (stored.isEmpty() ? HEADER : stored.endsWith("\n") ? stored : stored + "\n") + added;
    }
}
