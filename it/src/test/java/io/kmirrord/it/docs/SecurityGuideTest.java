// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.security.AclCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.Test;

/** The commands and the table of the security guide list the permissions that the demo and the permission tests use. */
final class SecurityGuideTest {
    private static final Path GUIDE =
            Path.of("../docs/deploy/security.md").toAbsolutePath().normalize();
    private static final Map<String, String> ROLES = Map.of(
            "User:kmirrord", "daemons",
            "User:mirror-operator", "operators",
            "User:mirror-viewer", "viewers");

    private static String section(String title) throws IOException {
        String guide = Files.readString(GUIDE);
        int from = guide.indexOf("\n" + title + "\n");
        assertThat(from).as(title + " in " + GUIDE).isNotNegative();
        int to = guide.indexOf("\n#", from + title.length());
        return guide.substring(from, to < 0 ? guide.length() : to);
    }

    @Test
    void theCommandsAreThoseThatAreTested() throws IOException {
        assertThat(AclCommands.parse(section("### At the destination")))
                .isEqualTo(AclCommands.resource("destination-rights.txt"))
                .isNotEmpty();
        assertThat(AclCommands.parse(section("### At the source")))
                .isEqualTo(AclCommands.resource("source-rights.txt"))
                .isNotEmpty();
    }

    @Test
    void theTableHasTheSamePermissions() throws IOException {
        Set<String> rows = new TreeSet<>();
        section("### At the destination")
                .lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| operation "))
                .map(line -> line.split(" ?\\| ?", -1))
                .forEach(cells -> addRow(rows, cells));
        Set<String> rights = AclCommands.resource("destination-rights.txt").stream()
                .filter(acl -> ROLES.containsKey(acl.entry().principal()))
                .map(acl ->
                        ROLES.get(acl.entry().principal()) + " " + acl.entry().operation() + " " + resource(acl))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(rows).isEqualTo(rights);
    }

    private static void addRow(Set<String> rows, String[] cells) {
        for (String role : cells[3].split(", ", -1)) {
            for (String operation : cells[1].split(", ", -1)) {
                for (String resource : cells[2].split(", ", -1)) {
                    rows.add(role + " " + operation + " " + resource);
                }
            }
        }
    }

    private static String resource(AclBinding acl) {
        String name = "`" + acl.pattern().name() + "`";
        return switch (acl.pattern().resourceType()) {
            case CLUSTER -> "the cluster";
            case GROUP -> "groups that are synced";
            case TRANSACTIONAL_ID -> "transactional ids that begin with " + name;
            default -> name.startsWith("`__") ? name : "mirror topics";
        };
    }
}
