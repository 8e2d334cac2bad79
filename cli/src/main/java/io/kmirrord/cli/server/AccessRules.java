// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.server.access.Permissions;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Grants;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Names;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether a caller may make a request. No rejection depends on whether a name that the caller may not see exists. For one thread; blocks.
 *
 * @param grantee the caller, without the server's addresses
 */
record AccessRules(Permissions caller, Grantee grantee, String mirror) {
    /** Its name and addresses are the server's own configuration, which a rejected caller may not see. */
    private static final String SERVED = "this server's cluster";

    /** The settings that affect only a mirror's own topics, and contain no names. A new setting needs an administrator until it is listed here. */
    static final List<String> OWNER_SETTINGS = List.of(
            "check.dismissed",
            OffsetGaps.SETTING,
            "on.gap",
            "on.long.pause",
            "on.source.delete",
            "retry.max.attempts",
            "unmarked.state.logs");

    /** Returns the error for a mirror that is missing or hidden, which must look the same. */
    CliException unknown() {
        CliException unknown = CliError.UNKNOWN_MIRROR.withRemedy(
                "GET /v1/mirrors lists the mirrors that you may describe", mirror, ", or you may not describe it");
        Grants grant = Permission.DESCRIBE_MIRROR.onAll(Set.of(Permissions.resource(mirror)));
        return caller.isAdministrator()
                ? unknown
                : unknown.withAdvice("If it exists, have an administrator " + advice(grant, SERVED));
    }

    /** Checks the permission on the cluster or the mirror, before anything of the mirror is read. */
    void requireRole(Route route) {
        if (caller.isAdministrator() || route == Route.LIST) {
            return;
        }
        if (route.role != Route.Role.READER && route.role != Route.Role.OWNER) {
            throw needsAdministrator(route.role.needs, SERVED);
        }
        Set<String> resource = Set.of(Permissions.resource(mirror));
        if (caller.describable(resource).isEmpty()) {
            throw unknown();
        }
        if (route.role == Route.Role.OWNER) {
            require(
                    caller.unalterable(resource).stream()
                            .map(Permission.ALTER_MIRROR::on)
                            .toList(),
                    "");
        }
    }

    /** Checks the settings and topics that a request reaches. */
    void requireScope(Input input, MirrorSnapshot facts) {
        if (caller.isAdministrator()) {
            return;
        }
        Stream.of(Field.ADD_TOPICS, Field.REMOVE_TOPICS, Field.ADD_EXCLUDE, Field.REMOVE_EXCLUDE)
                .forEach(field -> requireWithinMirror(!input.has(field), "change patterns"));
        Stream.concat(input.settings().keySet().stream(), input.list(Field.UNSET).stream())
                .forEach(key -> requireWithinMirror(OWNER_SETTINGS.contains(key), "change " + key));
        // The rate and a replication from scratch are load on the source, and the consumers can be another team's.
        Stream.of(Field.RATE, Field.CONFIRM_CONSUMERS, Field.OVERWRITE_LOCAL)
                .forEach(field ->
                        requireWithinMirror(!input.has(field), input.route().verb() + " with " + field.key));
        Set<String> named = new HashSet<>(input.list(Field.TOPICS));
        named.addAll(input.list(Field.EXCLUDE));
        // Whether a pattern matches would reveal hidden names, one character at a time.
        requireWithinMirror(named.stream().allMatch(Names::isTopic), "use patterns instead of topic names");
        Set<String> hidden = new TreeSet<>(named);
        hidden.removeAll(caller.describable(named));
        require(
                hidden.stream()
                        .map(topic -> input.route().changes()
                                        && !input.list(Field.EXCLUDE).contains(topic)
                                ? Permission.ALTER_TOPICS.on(topic)
                                : Permission.DESCRIBE_TOPICS.on(topic))
                        .toList(),
                "");
        if (input.route().changes()) {
            Set<String> changed = input.route() == Route.START
                    ? started(input, facts)
                    : new HashSet<>(
                            input.has(Field.TOPICS)
                                    ? input.list(Field.TOPICS)
                                    : facts.topics().keySet());
            input.list(Field.EXCLUDE).forEach(changed::remove);
            requireAlterable(changed);
        }
    }

    private void requireAlterable(Set<String> topics) {
        Set<String> denied = caller.unalterable(topics);
        Set<String> shown = new TreeSet<>(caller.describable(denied));
        if (shown.size() < denied.size()) {
            shown.add(Resource.UNNAMED);
        }
        require(
                shown.stream().map(Permission.ALTER_TOPICS::on).toList(),
                shown.contains(Resource.UNNAMED)
                        ? " (by default it selects all topics of the mirror, also those that you may not describe)"
                        : "");
    }

    /** A pattern could fence another team's topic, and a new name would read a source topic with the daemons' permissions. */
    private Set<String> started(Input input, MirrorSnapshot facts) {
        List<String> includes = facts.definition().includes();
        List<String> names = input.has(Field.TOPICS) ? input.list(Field.TOPICS) : includes;
        boolean stopped = facts.topics().values().stream().allMatch(topic -> topic.state() == Desired.STOPPED);
        // Only an administrator can read what these confirm.
        Stream.of(Field.REPLACE_EMPTY, Field.CONFIRM_CUT, Field.CONFIRM_LOSS)
                .forEach(field -> requireWithinMirror(!input.has(field), "start with " + field.key));
        requireWithinMirror(!input.has(Field.EXCLUDE), "change patterns");
        requireWithinMirror(names.stream().allMatch(Names::isTopic), "start patterns instead of named topics");
        requireWithinMirror(includes.containsAll(names), "add a topic name to the mirror");
        // The start of a stopped mirror replaces the patterns that it follows.
        requireWithinMirror(
                !stopped || facts.definition().started().stream().allMatch(Names::isTopic),
                "restart a mirror with patterns");
        return new HashSet<>(names);
    }

    private void requireWithinMirror(boolean within, String action) {
        if (!within) {
            throw needsAdministrator(Route.Role.ADMINISTRATOR.needs + " to " + action, SERVED);
        }
    }

    /** Returns the error for a caller who is not an administrator of a cluster. */
    CliException needsAdministrator(String needs, String cluster) {
        return CliError.API_FORBIDDEN.withRemedy(
                "have an administrator send the request, or "
                        + advice(new Grants(List.of(Permission.ALTER_CLUSTER.onCluster())), cluster),
                needs);
    }

    /** @param missing has only names that the caller sent or may describe */
    private void require(List<Grant> missing, String scope) {
        if (!missing.isEmpty()) {
            Grants grants = new Grants(missing);
            throw CliError.API_FORBIDDEN.withRemedy(
                    "have an administrator " + advice(grants, SERVED), grants.text() + scope);
        }
    }

    private String advice(Grants grants, String cluster) {
        return grantee.complete(Role.CALLER, grants.advice(Role.CALLER, cluster));
    }
}
