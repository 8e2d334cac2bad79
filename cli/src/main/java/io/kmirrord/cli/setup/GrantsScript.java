// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the script that creates a cluster's users and ACLs with Kafka's tools, and the one that removes them. Pure. */
record GrantsScript(Site site, ClusterFacts cluster, Layout layout) {
    static final String FILE = "grants.sh";
    static final String REVOKE_FILE = "revoke.sh";

    /** Keeps a command line far below the limit of the operating system. */
    private static final int MOST_RESOURCES = 200;

    private static final String SET_LATER =
            "The key was not set when this script was written. Run mirrorctl setup again.";
    private static final String LOOK_UP =
            "Kafka hides the value, so look it up in server.properties, and repeat this command with one more option:";

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String START = """
            #!/bin/sh
            # %3$s, and can be repeated. Kafka's tools must be on the PATH.
            # Usage: %4$s ADMIN_CLIENT_FILE [--allow-everyone=true|--allow-everyone=false]
            # shellcheck disable=SC2016 # Names are quoted so that they stay text.
            set -eu
            # In another locale, Java would replace the non-ASCII letters of a principal.
            export LC_ALL=C.UTF-8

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

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String GUARD = """

            acl() {
                tool kafka-acls %s "$@" >/dev/null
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

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String UNUSED = """

            topics=$(tool kafka-topics --list)
            if [ "${KMIRRORD_UNINSTALLED:-}" != true ] && printf '%%s\\n' "$topics" | grep -qxF -e %1$s; then
                stop "Nothing was changed: %2$s still has its state topic, so a mirror or a failback may need the grants." \\
                    "Follow Uninstall in docs/start/install.md first. If the topic must stay, repeat this command with KMIRRORD_UNINSTALLED=true before it."
            fi
            """;

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String OTHERS = """
                acls=$(tool kafka-acls --list)
                others=$(printf '%%s\\n' "$acls" | grep -vF%s | awk '/^Current ACLs/ { resource = $0 } /[(]principal=/ { print resource }')
                closed() {
                    case $others in
                    *"$1"*) ;;
                    *) stop "Nothing was changed: $1 no longer has another principal's ACL, so it could become open. Run mirrorctl setup again." ;;
                    esac
                }
            """;

    private static final String DELETE_USERS = """

            users=$(tool kafka-configs --describe --entity-type users)
            user() {
                case $users in
                *"SCRAM credential configs for user-principal '$1' are "*)
                    tool kafka-configs --alter --entity-type users --entity-name "$1" --delete-config "$2" >/dev/null
                    ;;
                esac
            }
            """;

    @SuppressWarnings("InlineFormatString") // The template is too long to read inside its method.
    private static final String REMAINING = """

            remaining=$(tool kafka-acls --list%s)
            case $remaining in
            *'(principal='*) printf '%%s\\n' "These ACLs of the same principals remain. Remove those that nothing else needs:" "$remaining" ;;
            esac
            """;

    /** Returns whether the cluster needs users or ACLs, and so the scripts. */
    boolean isNeeded() {
        return !created().isEmpty() || !site.grants(cluster).isEmpty();
    }

    String text() {
        List<Account> created = created();
        Map<String, List<Grant>> grants = site.grants(cluster);
        StringBuilder text =
                start(FILE, "Creates kmirrord's users and ACLs on " + cluster.name() + ". It removes nothing");
        text.append(created.isEmpty() ? "" : USERS)
                .append(grants.isEmpty() ? "" : GUARD.formatted("--add") + guard(grants));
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
                    .append(commands(safe(grants, OpenResources.of(cluster)), "    "))
                    .append("else")
                    .append(commands(grants, "    "))
                    .append("fi\n");
        }
        return text + "\necho '" + cluster.name() + ": users and ACLs are in place'\n";
    }

    private List<Account> created() {
        return site.accounts(cluster).stream().filter(Account::created).toList();
    }

    private StringBuilder start(String file, String purpose) {
        return new StringBuilder(START.formatted(cluster.name(), Commands.word(cluster.addresses()), purpose, file));
    }

    /** Returns the script that undoes that of {@link #text}. */
    String revocation() {
        List<Account> created = created();
        Map<String, List<Grant>> grants = site.grants(cluster);
        StringBuilder text = start(REVOKE_FILE, "Removes the users and ACLs of " + FILE + " from " + cluster.name());
        if (site.installed().contains(cluster)) {
            text.append(UNUSED.formatted(Commands.word(cluster.stateTopic()), cluster.name()));
        }
        if (!grants.isEmpty()) {
            text.append(GUARD.formatted("--remove --force")).append(removals(grants));
        }
        if (!created.isEmpty()) {
            text.append(DELETE_USERS);
            created.forEach(account -> text.append("user " + Commands.word(account.user()) + " "
                    + cluster.security().mechanism() + "\n"));
        }
        if (!grants.isEmpty()) {
            text.append(REMAINING.formatted(options("--principal", grants.keySet().stream())));
        }
        return text + "\necho '" + cluster.name() + ": the grants are revoked'\n";
    }

    /** Where everyone is allowed, a resource that loses its last ACL becomes open, so those ACLs stay. */
    private String removals(Map<String, List<Grant>> grants) {
        String why = "Nothing was changed: " + cluster.name() + " sets " + ClusterFacts.ALLOW_EVERYONE
                + ". If it is true, a resource without its last ACL is open to all principals.";
        if (!cluster.mayAllowEveryone()) {
            return stop("!= false", List.of(why, SET_LATER)) + commands(grants, "");
        }
        OpenResources resources = OpenResources.without(cluster, grants.keySet());
        Map<String, List<Grant>> safe = safe(grants, resources);
        return stop(
                        "= unknown",
                        List.of(
                                why,
                                LOOK_UP,
                                "  --allow-everyone=true   keeps the ACLs without which a resource would be open.",
                                "  --allow-everyone=false  removes all."))
                + "\nif [ \"$open\" = true ]; then\n"
                + OTHERS.formatted(
                        options("-e", grants.keySet().stream().map(name -> "(principal=" + name + ", host=")))
                + witnesses(safe, resources)
                + commands(safe, "    ") + "else" + commands(grants, "    ") + "fi\n";
    }

    private static String options(String option, Stream<String> values) {
        return values.map(value -> " " + option + " " + Commands.word(value)).collect(Collectors.joining());
    }

    /** Returns the lines that stop the script before it changes anything. */
    private String guard(Map<String, List<Grant>> grants) {
        String why = "Nothing was changed: " + cluster.name() + " sets " + ClusterFacts.ALLOW_EVERYONE
                + ". If it is true, the first ACL on a resource locks out all other principals.";
        if (!cluster.mayAllowEveryone()) {
            return stop("!= false", List.of(why, SET_LATER));
        }
        OpenResources resources = OpenResources.of(cluster);
        List<String> lines = new ArrayList<>(List.of(why, "These resources have no ACL, or only some of them do:"));
        open(grants).forEach(resource -> lines.add("  " + Printable.line(resource.text())));
        lines.add(LOOK_UP);
        lines.add("  --allow-everyone=true   leaves those resources open to all principals, including kmirrord's.");
        lines.add("  --allow-everyone=false  adds all ACLs.");
        String witnesses = witnesses(safe(grants, resources), resources);
        return (open(grants).isEmpty() ? "" : stop("= unknown", lines))
                + (witnesses.isEmpty() ? "" : WITNESS.formatted(witnesses));
    }

    /** Returns the checks that the resources are still closed when the script runs. */
    private static String witnesses(Map<String, List<Grant>> safe, OpenResources resources) {
        return resourcesOf(safe)
                .filter(resource -> !resources.own().contains(resource))
                .flatMap(resource -> resources.closedBy(resource).stream())
                .distinct()
                .map(text -> "    closed " + Commands.word(text) + "\n")
                .collect(Collectors.joining());
    }

    private static String stop(String condition, List<String> lines) {
        return "if [ \"$open\" " + condition + " ]; then\n    stop "
                + lines.stream().map(Commands::word).collect(Collectors.joining(" \\\n        ")) + "\nfi\n";
    }

    private List<Resource> open(Map<String, List<Grant>> grants) {
        return resourcesOf(grants).filter(OpenResources.of(cluster)::isOpen).toList();
    }

    private static Map<String, List<Grant>> safe(Map<String, List<Grant>> grants, OpenResources resources) {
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
