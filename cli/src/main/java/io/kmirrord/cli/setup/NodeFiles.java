// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes the settings of a cluster's daemons and bridges, and the script that installs them on a node. Pure. */
record NodeFiles(Site site, ClusterFacts cluster, Layout layout, Passwords passwords, String topicsAllowed) {
    static final String SCRIPT = "install.sh";
    static final String DAEMON_FILE = "main.properties";

    /** The secret part of the daemon's settings, which the script appends to the rest. */
    private static final String CREDENTIALS = "credentials.properties";

    private static final String SOCKET = "/run/kmirrord-bridge/bridge.sock";

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String START = """
            #!/bin/sh
            # Installs kmirrord's settings on one node of %1$s, and restarts nothing. Run it as root on every broker and controller.
            # Usage: install.sh KAFKA_LIBS_DIR [%2$s]
            set -eu

            libs=${1:?pass the directory of the jars of Kafka, such as /opt/kafka/libs}
            here=$(dirname "$0")

            stop() {
                printf '%%s\\n' "$@" >&2
                exit 3
            }

            # A JVM does not start with an agent that it cannot read.
            readable() {
                for file in "$bridge" "$settings"; do
                    runuser -u "$broker" -- test -r "$file" ||
                        stop "The user $broker cannot read $file. Correct its mode and those of its directories, then retry."
                done
            }
            """;

    private static final String PACKAGES = """
            unit=${2:-kafka}
            dropins=/etc/systemd/system/${unit%.service}.service.d
            bridge=/usr/share/kmirrord/bridge/storage-bridge.jar
            settings=/etc/kmirrord/bridge.properties
            etc=/etc/kmirrord
            daemon=/usr/bin/kmirrord

            [ -f "$bridge" ] || stop "Install the package kmirrord-bridge first, and on a broker also kmirrord."
            systemctl cat "$unit" >/dev/null || stop "Pass the name of the unit of the Kafka node as the second argument."
            systemctl daemon-reload

            show() {
                systemctl show --property "$1" --value "$unit"
            }

            # Prints the node's variables. As in systemd, a file overrides Environment=, and a later file an earlier one.
            variables() {
                {
                    show Environment | grep -oE '"([^"\\\\]|\\\\.)*"|[^ ]+' | sed 's/^"//'
                    show EnvironmentFiles | sed 's/ (ignore_errors=[a-z]*)$//' | while read -r pattern; do
                        IFS=
                        for file in $pattern; do
                            [ ! -f "$file" ] || { cat "$file" && echo; }
                        done
                        unset IFS
                    done
                    show UnsetEnvironment | tr ' ' '\\n' | sed -n 's/^[A-Za-z0-9_]\\{1,\\}$/unset &/p'
                } | awk '
                    /^[ \\t]*([#;]|export )/ { next }
                    /^unset / { delete value[$2]; next }
                    match($0, /^[ \\t]*[A-Za-z_][A-Za-z0-9_]*[ \\t]*=/) {
                        name = substr($0, 1, RLENGTH - 1)
                        gsub(/[ \\t]/, "", name)
                        value[name] = substr($0, RLENGTH + 1)
                        next
                    }
                    { value[name] = value[name] " " $0 }
                    END { for (name in value) print name "=" value[name] }'
            }

            agent=-javaagent:$bridge=$settings
            case $(variables && show ExecStart) in
            *"$agent"*) loaded=true ;;
            *-javaagent:*storage-bridge.jar*) stop "The unit $unit loads another bridge or other settings. Change that option to $agent, then retry." ;;
            *JDK_JAVA_OPTIONS=*) stop "The unit $unit or its EnvironmentFile= sets JDK_JAVA_OPTIONS. Add $agent to that value, then retry." ;;
            *) loaded=false ;;
            esac

            if [ "$(show DynamicUser)" = yes ] || [ -n "$(show RootDirectory)$(show RootImage)" ] ||
                show ExecStart | grep -qE 'path=([^ ]*/)?(docker|podman|runuser|su|sudo) '; then
                stop "The unit $unit runs Kafka in a container or without a fixed User=. Follow docs/start/install.md on this node."
            fi
            user=$(show User)
            broker=$(id -un "${user:-root}") || stop "The unit $unit has User=$user, which does not exist. Create that user, then retry."
            sockets=$(dirname "$(sed -n 's/^socket\\.path *= *//p' "$here/bridge.properties" | tail -n 1)")
            if [ "$(show ProtectSystem)" = strict ] && ! show ReadWritePaths | tr ' ' '\\n' | sed 's/^-//; s,/$,,' | grep -qxF -e "$sockets" -e /run; then
                stop "The unit $unit has ProtectSystem=strict, so the bridge cannot create its socket." \\
                    "Add ReadWritePaths=-$sockets with systemctl edit $unit, then retry."
            fi
            """;

    private static final String ARCHIVES = """
            broker=${2:-kafka}
            bridge=/opt/kmirrord-bridge/bridge/storage-bridge.jar
            settings=/opt/kmirrord-bridge/etc/bridge.properties
            etc=/opt/kmirrord/etc
            daemon=/opt/kmirrord/bin/kmirrord

            [ -f "$bridge" ] || stop "Unpack the bridge's archive to /opt/kmirrord-bridge first, and on a broker the other to /opt/kmirrord."
            id "$broker" >/dev/null || stop "Pass the user that runs the Kafka node as the second argument."
            """;

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String BRIDGE = """

            # Other mirrors could depend on the settings of an earlier installation.
            if { [ -e "$etc/main.properties" ] || [ -e %2$s ]; } && ! grep -qF %1$s "$settings"; then
                stop "Nothing was changed: this node already runs kmirrord. Merge the files of $here into $settings and $etc by hand."
            fi
            """;

    private static final String PREPARE_PACKAGES = """
            "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$bridge" check "$libs" "$here/bridge.properties"

            # The package gives the socket's directory to the user kafka, at every boot.
            owner=/etc/tmpfiles.d/kmirrord-bridge.conf
            if [ "$sockets" = /run/kmirrord-bridge ] && { [ ! -d "$sockets" ] || { [ "$broker" != kafka ] && [ "$broker" != root ]; }; }; then
                if [ "$broker" != kafka ] && [ ! -e "$owner" ]; then
                    [ ! -e "$sockets/bridge.sock" ] || [ "$(stat -c %U "$sockets")" = "$broker" ] ||
                        stop "Another user's node has its socket in $sockets. Give this node its own socket.path, as docs/start/install.md describes."
                    echo "d $sockets 2750 $broker kmirrord -" | install -D -m 0644 /dev/stdin "$owner"
                fi
                systemd-tmpfiles --create kmirrord-bridge.conf
            fi
            runuser -u "$broker" -- test -w "$sockets" ||
                stop "The user $broker of $unit cannot create the bridge's socket in $sockets. Put this line into $owner:" \\
                    "d $sockets 2750 $broker kmirrord -" "Then run systemd-tmpfiles --create kmirrord-bridge.conf, and retry."

            install -C -m 0644 --backup=numbered "$here/bridge.properties" "$settings"
            readable
            if [ "$loaded" = false ]; then
                install -D -m 0644 -t "$dropins" /usr/share/doc/kmirrord-bridge/kafka.service.d/kmirrord-bridge.conf
                systemctl daemon-reload
                variables | grep -qF -e "$agent" ||
                    stop "The unit $unit would start without the bridge, because it discards JDK_JAVA_OPTIONS of $dropins/kmirrord-bridge.conf." \\
                        "Find the Environment= or UnsetEnvironment= with systemctl cat $unit, remove it, and retry."
            fi
            """;

    private static final String PREPARE_ARCHIVES = """
            id kmirrord >/dev/null 2>&1 || useradd --system --user-group kmirrord
            "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$bridge" check "$libs" "$here/bridge.properties"
            install -d -o "$broker" -g kmirrord -m 2750 /run/kmirrord-bridge
            install -C -m 0644 --backup=numbered "$here/bridge.properties" "$settings"
            readable
            echo "Recreate /run/kmirrord-bridge after each boot, and add this variable to the node's environment:"
            echo "JDK_JAVA_OPTIONS=-javaagent:$bridge=$settings"
            [ ! -x "$daemon" ] || install -d -o kmirrord -g kmirrord -m 0700 /opt/kmirrord/data
            """;

    private String etc() {
        return site.options().archives() ? "/opt/kmirrord/etc" : "/etc/kmirrord";
    }

    private Credentials daemon() {
        return new Credentials(site.account(cluster, Role.DAEMON), etc() + "/secrets", passwords);
    }

    private Credentials mirror() {
        return new Credentials(site.account(site.peerOf(cluster), Role.MIRROR), etc() + "/secrets", passwords);
    }

    private String marker() {
        return "# Written by mirrorctl setup for " + cluster.name() + ", with the peer "
                + site.peerOf(cluster).name() + ".";
    }

    /** Returns the files by their paths in the cluster's directory. */
    Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(DAEMON_FILE, settings());
        files.put(NodeSettings.BRIDGE_FILE, bridge());
        files.put(profileFile(), profile());
        files.putAll(trusted());
        files.put(SCRIPT, script());
        return files;
    }

    /** Returns the secret files whose passwords are known, by their paths in the cluster's directory of secrets. */
    Map<String, String> secrets() {
        Map<String, String> files = new LinkedHashMap<>();
        if (daemonHasPassword() && daemon().missingPasswords().isEmpty()) {
            files.put(CREDENTIALS, PropertyText.of("kafka.", daemon().secret()));
        }
        files.putAll(mirror().passwordFiles());
        return files;
    }

    private boolean daemonHasPassword() {
        return !daemon().passwordFileNames().isEmpty();
    }

    private Map<String, String> trusted() {
        Map<String, String> files = new LinkedHashMap<>();
        site.clusters().forEach(one -> files.putAll(Credentials.authorities(one)));
        return files;
    }

    private String profileFile() {
        return "sources/" + site.peerOf(cluster).name() + ".properties";
    }

    private String settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", cluster.addresses());
        settings.put("bridge.socket", SOCKET);
        if (site.options().archives()) {
            settings.put("data.dir", "/opt/kmirrord/data");
            settings.put("sources.dir", etc() + "/sources");
        }
        settings.putAll(topicNames(cluster));
        return marker() + " All settings: docs/reference/settings.md\n"
                + (daemonHasPassword()
                        ? "# " + SCRIPT + " appends the daemons' password from the directory of secrets.\n"
                        : "")
                + PropertyText.of("", settings)
                + PropertyText.of("kafka.", daemon().client());
    }

    /** Returns the names of kmirrord's own topics that differ from the defaults. */
    static Map<String, String> topicNames(ClusterFacts cluster) {
        Map<String, String> names =
                new TreeMap<>(Map.of("state.topic", cluster.stateTopic(), "progress.topic", cluster.progressTopic()));
        names.remove("state.topic", StateTopicConfig.DEFAULT_STATE_TOPIC);
        names.remove("progress.topic", StateTopicConfig.DEFAULT_PROGRESS_TOPIC);
        return names;
    }

    private String bridge() {
        return marker() + " All settings: docs/reference/settings.md\n"
                + "socket.path=" + SOCKET + "\nallowed.users=kmirrord\nfences.required=true\n"
                + "# Use the same value on every node. A change needs a rolling restart.\n"
                + PropertyText.line(NodeSettings.TOPICS_ALLOWED, topicsAllowed);
    }

    private String profile() {
        ClusterFacts peer = site.peerOf(cluster);
        Map<String, String> profile = new LinkedHashMap<>();
        profile.put("bootstrap.servers", peer.addresses());
        profile.putAll(mirror().profile());
        if (!peer.stateTopic().equals(cluster.stateTopic())) {
            profile.put("state.topic", peer.stateTopic());
        }
        String rules = site.options()
                .settings()
                .getOrDefault(Site.ACL_RULES, site.acls().enabled() ? AclSettings.ALL : "");
        if (!rules.isBlank()) {
            profile.put("acls.allowed", rules);
        }
        return marker() + " All settings: docs/reference/settings.md\n" + PropertyText.of("", profile);
    }

    private String script() {
        boolean archives = site.options().archives();
        boolean password = daemonHasPassword();
        List<String> secrets =
                new ArrayList<>(Credentials.supplied(daemon().account()).keySet());
        secrets.addAll(Credentials.supplied(mirror().account()).keySet());
        secrets.addAll(mirror().passwordFileNames());
        String from = "\"$secrets/" + cluster.name() + "/";
        StringBuilder text = new StringBuilder(START.formatted(cluster.name(), archives ? "KAFKA_USER" : "KAFKA_UNIT"))
                .append(password || !secrets.isEmpty() ? "\n" + layout.secretsVariable() : "\n")
                .append(archives ? ARCHIVES : PACKAGES);
        Stream.concat(secrets.stream(), Stream.of(CREDENTIALS).filter(file -> password))
                .forEach(file ->
                        text.append("[ ! -x \"$daemon\" ] || [ -r " + from + file + "\" ] || stop \"Cannot read \""
                                + from + file + "\"\". Copy the secrets, or set KMIRRORD_SECRETS.\"\n"));
        text.append(BRIDGE.formatted(Commands.word(marker()), SOCKET))
                .append(archives ? PREPARE_ARCHIVES : PREPARE_PACKAGES);
        text.append("\n# A dedicated controller has no daemon.\nif [ -x \"$daemon\" ]; then\n")
                .append("    install -d -m 0750 -g kmirrord \"$etc/sources\" \"$etc/secrets\"\n");
        trusted().keySet().forEach(file -> text.append(copy("\"$here/" + file + "\"", "secrets/")));
        Optional.ofNullable(daemon().client().get(ClientSecurity.TOKEN_URL))
                .map(url -> Commands.word(ClientSecurity.allowing(url)))
                .ifPresent(option -> text.append(
                        "    grep -qxF -e " + option + " \"$etc/jvm.options\" ||\n        printf '\\n%s\\n' " + option
                                + " >>\"$etc/jvm.options\"\n"));
        secrets.forEach(file -> text.append(copy(from + file + "\"", "secrets/")));
        return text + copy("\"$here/" + profileFile() + "\"", "sources/")
                + "    merged=$(mktemp \"$etc/secrets/main.XXXXXX\")\n"
                + "    { cat \"$here/main.properties\""
                + (password ? " && echo && cat " + from + CREDENTIALS + "\"" : "") + "; } >\"$merged\"\n"
                + "    install -C -m 0640 -g kmirrord --backup=numbered \"$merged\" \"$etc/main.properties\"\n"
                + "    rm \"$merged\"\nfi\necho '" + cluster.name()
                + (archives
                        ? ": the files are installed; restart this node once it has that variable'\n"
                        : ": this node is ready for its restart'\n");
    }

    private static String copy(String file, String dir) {
        return "    install -C -m 0640 -g kmirrord " + file + " \"$etc/" + dir + "\"\n";
    }
}
