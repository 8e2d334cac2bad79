// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.statemachine.permission.Grant;
import io.kmirrord.statemachine.permission.Resource;
import io.kmirrord.statemachine.permission.Role;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.settings.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the script that creates a cluster's users and ACLs with Kafka's tools. Pure. */
record GrantsScript(Site site, ClusterFacts cluster, Layout layout) {
    static final String FILE = "grants.sh";

    /** Keeps a command line far below the limit of the operating system. */
    private static final int MOST_RESOURCES = 200;

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String START = """
            #!/bin/sh
            # Creates kmirrord's users and ACLs on %1$s. It removes nothing, and can be repeated. Kafka's tools must be on the PATH.
            # Usage: grants.sh ADMIN_CLIENT_FILE [--allow-everyone=true|--allow-everyone=false]
            # shellcheck disable=SC2016 # Names are quoted so that they stay text.
            set -eu

            admin=${1:?pass the client properties file of an administrator of %1$s}

            # Some distributions install the tools without the extension.
            tool() {
                program=$(command -v "$1.sh" || command -v "$1") || stop "$1.sh is not on the PATH"
                shift
                # They print some errors on stdout.
                output=$("$program" --bootstrap-server %2$s --command-config "$admin" "$@") ||
                    stop "$output" "$program failed. Resolve the cause, and repeat this script."
                printf '%%s\\n' "$output"
            }

            stop() {
                printf '%%s\\n' "$@" >&2
                exit 3
            }
            """;

    private static final String USERS = """

            # An existing user keeps its password.
            user() {
                case $users in
                *"SCRAM credential configs for user-principal '$1' are "*) ;;
                *) tool kafka-configs --alter --entity-type users --entity-name "$1" --add-config-file "$secrets/$2" >/dev/null ;;
                esac
            }
            """;

    private static final String GUARD = """

            acl() {
                tool kafka-acls --add "$@" >/dev/null
            }

            # Kafka shows that allow.everyone.if.no.acl.found is set, but hides its value.
            case ${2:-} in
            --allow-everyone=true) open=true ;;
            --allow-everyone=false) open=false ;;
            '')
                configs=$(tool kafka-configs --describe --all --entity-type brokers)
                case $configs in
                *allow.everyone.if.no.acl.found=*) open=unknown ;;
                *) open=false ;;
                esac
                ;;
            *) stop "Invalid option $2; accepted: --allow-everyone=true, --allow-everyone=false" ;;
            esac
            """;

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String WITNESS = """

            if [ "$open" != false ]; then
                acls=$(tool kafka-acls --list)
                closed() {
                    case $acls in
                    *"$1"*) ;;
                    *) stop "Nothing was changed: $1 no longer has an ACL, so a grant could lock out its clients. Run mirrorctl setup again." ;;
                    esac
                }
            %sfi
            """;

    /** Returns nothing if the cluster needs neither users nor ACLs. */
    Optional<String> text() {
        List<Account> created =
                site.accounts(cluster).stream().filter(Account::created).toList();
        Map<String, List<Grant>> grants = site.grants(cluster);
        if (created.isEmpty() && grants.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder(START.formatted(cluster.name(), Commands.word(cluster.addresses())));
        text.append(created.isEmpty() ? "" : USERS).append(grants.isEmpty() ? "" : GUARD + guard(grants));
        if (!created.isEmpty()) {
            text.append('\n')
                    .append(layout.secretsVariable())
                    .append("users=$(tool kafka-configs --describe --entity-type users)\n");
            created.forEach(account ->
                    text.append("user " + Commands.word(account.user()) + " " + account.file("scram") + "\n"));
        }
        if (open(grants).isEmpty() || !cluster.mayAllowEveryone()) {
            text.append(commands(grants, ""));
        } else {
            text.append(
                            "\nif [ \"$open\" = true ]; then\n    # Only resources that already have an ACL, and kmirrord's own.\n    :\n")
                    .append(commands(safe(grants), "    "))
                    .append("else")
                    .append(commands(grants, "    "))
                    .append("fi\n");
        }
        return Optional.of(text + "\necho '" + cluster.name() + ": users and ACLs are in place'\n");
    }

    /** Returns the lines that stop the script before it changes anything. */
    private String guard(Map<String, List<Grant>> grants) {
        String why = "Nothing was changed: " + cluster.name() + " sets " + ClusterFacts.ALLOW_EVERYONE
                + ". If it is true, the first ACL on a resource locks out all other principals.";
        if (!cluster.mayAllowEveryone()) {
            return stop(
                    "!= false",
                    List.of(why, "The key was not set when this script was written. Run mirrorctl setup again."));
        }
        OpenResources resources = OpenResources.of(cluster);
        List<String> lines = new ArrayList<>(List.of(why, "These resources have no ACL, or only some of them do:"));
        open(grants).forEach(resource -> lines.add("  " + Printable.line(resource.text())));
        lines.add(
                "Kafka hides the value, so look it up in server.properties, and repeat this command with one more option:");
        lines.add("  --allow-everyone=true   leaves those resources open to all principals, including kmirrord's.");
        lines.add("  --allow-everyone=false  adds all ACLs.");
        List<String> witnesses = resourcesOf(safe(grants))
                .filter(resource -> !resources.own().contains(resource))
                .flatMap(resource -> resources.closedBy(resource).stream())
                .distinct()
                .map(text -> "    closed " + Commands.word(text) + "\n")
                .toList();
        return (open(grants).isEmpty() ? "" : stop("= unknown", lines))
                + (witnesses.isEmpty() ? "" : WITNESS.formatted(String.join("", witnesses)));
    }

    private static String stop(String condition, List<String> lines) {
        return "if [ \"$open\" " + condition + " ]; then\n    stop "
                + lines.stream().map(Commands::word).collect(Collectors.joining(" \\\n        ")) + "\nfi\n";
    }

    private List<Resource> open(Map<String, List<Grant>> grants) {
        return resourcesOf(grants).filter(OpenResources.of(cluster)::isOpen).toList();
    }

    private Map<String, List<Grant>> safe(Map<String, List<Grant>> grants) {
        OpenResources resources = OpenResources.of(cluster);
        Map<String, List<Grant>> safe = new LinkedHashMap<>(grants);
        safe.replaceAll((principal, all) -> resources.safe(all));
        return safe;
    }

    private static Stream<Resource> resourcesOf(Map<String, List<Grant>> grants) {
        return grants.values().stream()
                .flatMap(List::stream)
                .map(Grant::resource)
                .distinct();
    }

    /** Each command starts a JVM, so resources with the same operations share one. */
    private String commands(Map<String, List<Grant>> grants, String indent) {
        StringBuilder text = new StringBuilder();
        grants.forEach((principal, own) -> {
            text.append('\n')
                    .append(indent)
                    .append("# ")
                    .append(site.roles(cluster, principal).stream()
                            .map(Role::text)
                            .collect(Collectors.joining(", ")))
                    .append('\n');
            for (List<Grant> alike : own.stream()
                    .collect(Collectors.groupingBy(
                            grant ->
                                    List.of(grant.operations(), grant.resource().prefixed()),
                            LinkedHashMap::new,
                            Collectors.toList()))
                    .values()) {
                for (int at = 0; at < alike.size(); at++) {
                    Resource resource = alike.get(at).resource();
                    text.append(
                            at % MOST_RESOURCES == 0
                                    ? (at == 0 ? "" : "\n") + indent + "acl "
                                            + alike.get(at).options(principal)
                                    : " " + new Resource(resource.type(), resource.name(), false).options());
                }
                text.append('\n');
            }
        });
        return text.toString();
    }
}
