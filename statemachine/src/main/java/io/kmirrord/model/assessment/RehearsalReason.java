// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.Optional;
import java.util.stream.Stream;

/** The reasons of {@link FindingCode#REHEARSAL_FAILED}. The names are stored, and are in JSON output and metric labels. */
public enum RehearsalReason {
    CREDENTIALS_UNUSABLE(
            "a daemon cannot authenticate on new connections to the destination",
            "correct kafka.sasl.* and kafka.ssl.* in the daemon's file, which needs no restart, or the user or certificate on the brokers"),
    AUTHENTICATION_UNAVAILABLE(
            "a daemon cannot renew its token or ticket for the destination",
            "restore the OAuth token endpoint or the KDC, or the network to it; the credentials were not rejected"),
    PERMISSION_MISSING(
            "the daemons' principal lacks a permission on the destination",
            "grant the permission with the command in the message, and remove any ACL that denies it"),
    BROKER_UNREACHABLE(
            "a daemon cannot open new connections to a running broker of the destination",
            "check the daemon's bootstrap.servers, the firewall, and the broker's listener and connection limits"),
    TRANSACTIONS_REJECTED(
            "a broker of the destination would reject the daemons' transactions",
            "raise transaction.max.timeout.ms in the broker's properties, and restart the broker"),
    CONTROLLER_UNUSABLE(
            "a controller could not open the mirror's topics",
            "run every controller with a storage bridge that supports its Kafka version, and let the brokers connect to it"),
    DIRECTORY_UNUSABLE(
            "a daemon cannot salvage the records that a consistent failover truncates",
            "make salvage.dir, which is in data.dir by default, a directory with free space that the daemon's user can write");

    private final String meaning;
    private final String remedy;

    RehearsalReason(String meaning, String remedy) {
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Returns the catalogue's row for a stored reason; empty for that of a later release. */
    static Optional<Reasons.Row> row(String stored) {
        return Stream.of(values())
                .filter(reason -> reason.name().equals(stored))
                .findFirst()
                .map(reason -> new Reasons.Row(reason.rule(), reason.meaning, reason.remedy));
    }

    /** Planned moves truncate nothing on the destination. */
    private MoveRule rule() {
        return this == DIRECTORY_UNUSABLE ? MoveRule.WEAKER : MoveRule.NO_FAILOVER;
    }
}
