// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/**
 * The query for two facts that Kafka hides, and without which a first ACL could lock out the caller or widen access. It is a
 * DescribeConfigs request with one topic resource.
 */
public final class AccessQuery {
    /** Invalid as a topic name, so a broker without the bridge rejects it. */
    public static final String RESOURCE = "kmirrord/access";

    /** The config of the response with the caller's own principal, as an ACL names it. */
    public static final String PRINCIPAL = "principal";

    /** The config of the response with the broker's value, true or false. It needs DESCRIBE on the cluster. */
    public static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    private AccessQuery() {}
}
