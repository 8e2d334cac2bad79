// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.switchover.SwitchoverRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that {@code switchover} and {@code plan switchover} share. Filled by the parser. */
final class SwitchoverOptions {
    @Option(
            names = "--peer",
            paramLabel = "NAME",
            description =
                    "The named cluster that is the mirror's source; default the one with the name of its source profile.")
    Optional<String> peer = Optional.empty();

    @Option(
            names = "--source",
            paramLabel = "PROFILE",
            description =
                    "For a new reverse mirror, the source profile of --cluster on the hosts of --peer; default the cluster's name.")
    Optional<String> source = Optional.empty();

    @Option(
            names = "--move-listener",
            paramLabel = "NAME",
            description =
                    "Make the clients on this listener of the source bootstrap again. Repoint their bootstrap name first. Can be repeated.")
    List<String> listeners = new ArrayList<>();

    @Option(
            names = "--move-principal",
            paramLabel = "PRINCIPAL",
            description = "The same for the clients of a principal, such as User:orders. Can be repeated.")
    List<String> principals = new ArrayList<>();

    @Option(
            names = "--confirm-consumers",
            description =
                    "Proceed although a group keeps its own offsets on the destination, because it has members or is ahead there.")
    boolean confirmConsumers;

    @Mixin
    AcceptOption accept = new AcceptOption();

    SwitchoverRequest request() {
        return new SwitchoverRequest(peer, source, listeners, principals, confirmConsumers, accept.names());
    }
}
