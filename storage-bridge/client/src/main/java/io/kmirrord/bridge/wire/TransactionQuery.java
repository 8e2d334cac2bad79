// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/**
 * The query for mirror partitions that have a transactional producer, or whose last batch belongs to a transaction. It is a
 * DescribeConfigs request with one resource, whose config keys are topic names. The response has a config {@code TOPIC-PARTITION}, true or
 * false, for each fenced partition that the broker leads.
 */
public final class TransactionQuery {
    /** Invalid as a topic name, so a broker without the bridge rejects it. */
    public static final String RESOURCE = "kmirrord/transactions";

    private TransactionQuery() {}
}
