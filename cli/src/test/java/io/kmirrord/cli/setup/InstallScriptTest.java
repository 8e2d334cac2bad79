// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.TopicPatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code install.sh} on a node without a daemon, with its absolute paths moved into a temporary directory. */
final class InstallScriptTest {
    private static final String DROP_IN = "etc/systemd/system/kafka.service.d/kmirrord-bridge.conf";
    private static final String OWNER = "etc/tmpfiles.d/kmirrord-bridge.conf";
    private static final String AGENT =
            "-javaagent:/usr/share/kmirrord/bridge/storage-bridge.jar=/etc/kmirrord/bridge.properties";

    @TempDir
    Path root;

    private ScriptHost host;
    private boolean archives;

    @BeforeEach
    void installThePackage() throws IOException {
        host = new ScriptHost(root);
        host.write("usr/share/kmirrord/bridge/storage-bridge.jar", "");
        host.write("etc/kmirrord/bridge.properties", "");
        host.write(
                "usr/share/doc/kmirrord-bridge/kafka.service.d/kmirrord-bridge.conf",
                moved(Files.readString(Path.of("../deploy/systemd/kafka.service.d/kmirrord-bridge.conf"))));
        host.write("run/kmirrord-bridge/owner", "kafka\n");
        unit("User", "kafka");
        host.program("systemctl", """
                [ "$1" = show ] || exit 0
                [ ! -f "$ROOT/unit/$3" ] || tr '|' '\\n' <"$ROOT/unit/$3" | head -c -1
                if [ "$3" = Environment ] && [ -f "$ROOT/DROP_IN" ]; then
                    sed -n 's/^Environment=/ /p' "$ROOT/DROP_IN"
                fi
                echo
                """.replace("DROP_IN", DROP_IN));
        host.program("systemd-tmpfiles", """
                mkdir -p "$ROOT/run/kmirrord-bridge"
                cut -d ' ' -f 4 "$ROOT/OWNER" >"$ROOT/run/kmirrord-bridge/owner"
                """.replace("OWNER", OWNER));
        host.program("runuser", """
                case $5 in
                -w) [ "$2" = root ] || grep -qx "$2" "$6/owner" ;;
                -r) [ ! -e "$6.private" ] ;;
                esac
                """);
        host.program("id", "case $2 in ghost) exit 1 ;; 990) echo cp-kafka ;; *) echo \"$2\" ;; esac");
        host.program("java", "echo 'linked: yes'");
    }

    private String moved(String text) {
        return text.replaceAll("(?<![\\w/])/(etc|usr|run|opt)\\b", root + "/$1");
    }

    /** Sets a property of the unit. A bar separates the lines of its value. */
    private void unit(String property, String value) throws IOException {
        host.write("unit/" + property, moved(value) + "\n");
    }

    private ScriptHost.Run install() throws Exception {
        SetupOptions options = new SetupOptions(
                "east",
                "west",
                TopicPatterns.parse(List.of("orders")),
                Map.of(),
                List.of(),
                Map.of(),
                "",
                false,
                archives);
        var _ = new Setup(options, Layout.of(root.resolve("site"), Optional.empty()), Map.of())
                .write(new SampleCluster("east").facts(), new SampleCluster("west").facts(), Optional::empty);
        for (String file : List.of("install.sh", "bridge.properties")) {
            host.write("node/" + file, moved(Files.readString(root.resolve("site/east/" + file))));
        }
        return host.run("node/install.sh", "libs");
    }

    private void assertReady() throws Exception {
        assertThat(install())
                .isEqualTo(new ScriptHost.Run(0, "linked: yes\neast: this node is ready for its restart\n"));
    }

    private void assertStops(String cause) throws Exception {
        ScriptHost.Run run = install();
        assertThat(run.output()).contains(cause).doesNotContain("is ready");
        assertThat(run.exitCode()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", ""})
    void thePackagesDirectorySufficesForKafkaAndRoot(String user) throws Exception {
        unit("User", user);
        assertReady();
        assertReady();
        assertThat(root.resolve(DROP_IN)).exists();
        assertThat(root.resolve(OWNER)).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cp-kafka", "990"})
    void anotherUserGetsTheDirectoryAtEveryBoot(String user) throws Exception {
        unit("User", user);
        assertReady();
        assertThat(root.resolve(OWNER)).hasContent(moved("d /run/kmirrord-bridge 2750 cp-kafka kmirrord -"));
    }

    @Test
    void theDirectoryIsNotTakenFromAnotherUser() throws Exception {
        assertReady();
        unit("User", "cp-kafka");
        host.write("run/kmirrord-bridge/bridge.sock", "");
        assertStops("Another user's node");
        host.write(OWNER, moved("d /run/kmirrord-bridge 2750 other kmirrord -\n"));
        assertStops("cp-kafka of kafka cannot create the bridge's socket");
    }

    @Test
    void anEnvironmentFileOverridesTheDropIn() throws Exception {
        assertReady();
        unit("EnvironmentFiles", "/etc/missing (ignore_errors=yes)|/etc/my env/*.env (ignore_errors=no)");
        host.write("etc/my env/a.env", moved("JDK_JAVA_OPTIONS=" + AGENT));
        host.write("etc/my env/b.env", moved(" JDK_JAVA_OPTIONS=-Xss1m\n#JDK_JAVA_OPTIONS=" + AGENT));
        assertStops("EnvironmentFile= sets JDK_JAVA_OPTIONS");
        host.write("etc/my env/b.env", moved("JDK_JAVA_OPTIONS=\"-Xss1m \\\n  " + AGENT + "\"\n"));
        assertReady();
    }

    @Test
    void anAgentInAnEnvironmentFileIsNotLoadedTwice() throws Exception {
        unit("EnvironmentFiles", "/etc/default/kafka (ignore_errors=no)");
        host.write("etc/default/kafka", moved("KAFKA_OPTS=" + AGENT));
        assertReady();
        assertThat(root.resolve(DROP_IN)).doesNotExist();

        // systemd ignores such a line.
        host.write("etc/default/kafka", moved("A=b\nexport KAFKA_OPTS=" + AGENT));
        assertReady();
        assertThat(root.resolve(DROP_IN)).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "Environment, A=b \"JDK_JAVA_OPTIONS=-Xss1m -ea\", sets JDK_JAVA_OPTIONS",
        "Environment, KAFKA_OPTS=-javaagent:/x/storage-bridge.jar, loads another bridge",
        "UnsetEnvironment, A JDK_JAVA_OPTIONS, would start without the bridge",
        "User, ghost, does not exist",
        "DynamicUser, yes, without a fixed User=",
        "ExecStart, { path=/bin/docker ; argv[]=/bin/docker run kafka }, in a container",
        "ProtectSystem, strict, Add ReadWritePaths="
    })
    void aUnitThatCannotRunTheBridgeIsNotReady(String property, String value, String cause) throws Exception {
        unit(property, value);
        assertStops(cause);
    }

    @Test
    void aStrictUnitThatCanWriteTheDirectoryIsReady() throws Exception {
        unit("ProtectSystem", "strict");
        unit("ReadWritePaths", "/var/lib/kafka -/run/kmirrord-bridge");
        assertReady();
    }

    @Test
    void anUnreadableAgentIsNotAddedToTheUnit() throws Exception {
        host.write("usr/share/kmirrord/bridge/storage-bridge.jar.private", "");
        assertStops("The user kafka cannot read");
        assertThat(root.resolve(DROP_IN)).doesNotExist();
    }

    @Test
    void anArchiveNodeIsNotReadyBeforeItHasTheVariable() throws Exception {
        archives = true;
        host.write("opt/kmirrord-bridge/bridge/storage-bridge.jar", "");
        host.write("opt/kmirrord-bridge/etc/bridge.properties", "");
        host.program("install", "");
        ScriptHost.Run run = install();
        assertThat(run.output()).endsWith("restart this node once it has that variable\n");
        assertThat(run.exitCode()).isZero();

        host.write("opt/kmirrord-bridge/etc/bridge.properties.private", "");
        assertStops("The user kafka cannot read");
    }
}
