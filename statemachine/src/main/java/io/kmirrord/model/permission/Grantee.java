// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.Commands;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client of one cluster, as authorization errors name it. Immutable.
 *
 * @param name a principal, or a phrase that identifies it, such as {@code the principal of OAuth client app}
 * @param certain whether an ACL can use the name as it is
 * @param servers the client's bootstrap servers; empty for a placeholder in {@link #complete}
 */
public record Grantee(String name, boolean certain, String servers) {
    private static final String PLACEHOLDER = "\"${PRINCIPAL:?}\"";

    /** Stored messages have a limited length, which a long list of addresses would use up. */
    private static final int STORED_SERVERS = 2;

    /**
     * Returns a sentence without its full stop that names the principal, the operations, the resources and the cluster, and ends with the
     * commands that grant them.
     */
    public String needs(Grant... grants) {
        return needs(new Grants(List.of(grants)));
    }

    /** See the other overload. */
    public String needs(Grants grants) {
        boolean onCluster = grants.all().getLast().resource().equals(Resource.CLUSTER);
        return name + " needs " + grants.text() + (onCluster ? " at " : " of the cluster at ") + servers
                + "; grant that with "
                + grants.commands(Grant.tool(servers), certain ? Commands.word(name) : PLACEHOLDER);
    }

    /**
     * Completes a message whose author knew only this client's role. It adds the name to each {@link Role#text}, and the connection
     * options and a certain principal to each {@link Grant#advice}. Completing a message again changes nothing.
     */
    public String complete(Role role, String message) {
        String suffix = name.startsWith("User:") ? " " + name : " (" + name + ")";
        String some = Stream.of(servers.split(",", -1))
                .map(String::strip)
                .limit(STORED_SERVERS)
                .collect(Collectors.joining(","));
        return message.replaceAll(
                        Pattern.quote(role.text()) + "(?!" + Pattern.quote(suffix) + ")",
                        Matcher.quoteReplacement(role.text() + suffix))
                .replace(
                        Grant.TOOL + Grant.ADD + Grant.PRINCIPAL + role.placeholder(),
                        Grant.tool(some)
                                + Grant.ADD
                                + Grant.PRINCIPAL
                                + (certain ? Commands.word(name) : role.placeholder()));
    }
}
