// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.io.CliError;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** The file of all passwords, from which the other secret files derive. A rerun only appends to it. For one thread. */
final class Passwords {
    static final String FILE = "passwords.properties";

    private static final String HEADER = """
            # The password or OAuth client secret of each CLUSTER.USER. `mirrorctl setup` never changes a line.
            # After you have filled in or changed a value, run it again to update the other files.
            """;
    private static final int RANDOM_BYTES = 24;

    private final Map<String, String> values;
    private final StringBuilder text;

    /** @param stored the file's content; empty if there is no file */
    Passwords(String stored) throws IOException {
        values = new HashMap<>(OperatorFiles.properties(stored));
        text = new StringBuilder(stored);
    }

    /**
     * Adds an account, with a random password if it is new, and otherwise with an empty one for the operator to fill in.
     *
     * @throws io.kmirrord.cli.io.CliException SETUP_REJECTED if the user exists and its password is unknown
     */
    void add(Account account) {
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
        String password = account.created() ? HexFormat.of().formatHex(random) : "";
        values.put(account.passwordKey(), password);
        text.append(text.isEmpty() ? HEADER : text.charAt(text.length() - 1) == '\n' ? "" : "\n")
                .append(PropertyText.line(account.passwordKey(), password));
    }

    Optional<String> of(Account account) {
        return Optional.ofNullable(values.get(account.passwordKey())).filter(password -> !password.isEmpty());
    }

    /** Returns the file's new content; empty if no account has a password. */
    String text() {
        return text.toString();
    }
}
