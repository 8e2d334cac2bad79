// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Rejects a new source address that the daemons, according to their heartbeats, will not connect to. For one thread. */
public record AddressCheck(Invocation call) {
    /** Daemons check for the state topic every 2 s, and write a heartbeat as soon as they have read it. */
    private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(10);

    private record NewAddress(String mirror, String servers, String entry) {}

    /**
     * Checks the addresses that the decisions would set; an unchanged address is not checked. Prints a warning if no daemon reports its
     * allowed addresses.
     *
     * @throws io.kmirrord.cli.base.io.CliException ADDRESS_REJECTED, or the error of a decision
     */
    public void run(Destination destination, Collection<Function<StateView, Plan>> decisions) {
        List<NewAddress> addresses = destination.readToEnd(view -> decisions.stream()
                .flatMap(decide -> newAddresses(view, decide.apply(view)).stream())
                .toList());
        if (addresses.isEmpty()) {
            return;
        }
        if (destination.read(AddressCheck::wasJustCreated)) {
            call.waiter(destination, FIRST_HEARTBEAT, "nothing was changed")
                    .until(() -> destination.read(StateView::heartbeats), heard -> !heard.isEmpty());
        }
        Heartbeats heartbeats = call.heartbeats(destination);
        Set<Integer> brokers = destination.brokers();
        addresses.forEach(address -> check(address, heartbeats, brokers));
    }

    /** Daemons write no heartbeat before the first mirror's command has created the state topic. */
    private static boolean wasJustCreated(StateView view) {
        return view.mirrors().isEmpty()
                && view.records().stream().map(StateRecord::key).toList().equals(List.of(new RecordKey.Magic()));
    }

    private static List<NewAddress> newAddresses(StateView view, Plan plan) {
        List<NewAddress> addresses = new ArrayList<>();
        for (StateRecord record : plan.records()) {
            if (record.key() instanceof RecordKey.Mirror key && record.value() instanceof RecordValue.Mirror next) {
                String mirror = key.mirror();
                Optional<String> before =
                        view.mirror(mirror).flatMap(present -> AllowedAddresses.entry(mirror, present.config()));
                Optional<String> after = AllowedAddresses.entry(mirror, next.config());
                if (after.isPresent() && !after.equals(before)) {
                    addresses.add(new NewAddress(mirror, SourceSettings.name(next.config()), after.get()));
                }
            }
        }
        return addresses;
    }

    private void check(NewAddress address, Heartbeats heartbeats, Set<Integer> brokers) {
        Set<Integer> rejecting = new TreeSet<>();
        boolean reported = false;
        for (int node : brokers) {
            RecordValue.Heartbeat heartbeat = heartbeats.byNode().get(node);
            List<String> allowed = heartbeat == null ? null : heartbeat.allowedAddresses();
            if (allowed != null && heartbeats.silentMs(node) == 0) {
                reported = true;
                if (!new AllowedAddresses(allowed).allows(address.entry())) {
                    rejecting.add(node);
                }
            }
        }
        if (!rejecting.isEmpty()) {
            throw CliError.ADDRESS_REJECTED.with(address.mirror(), address.servers(), rejecting);
        }
        if (!reported) {
            call.note("Warning: no running daemon reports whether it allows the source address " + address.servers()
                    + ". By default, daemons require a source profile. Run `mirrorctl check " + address.mirror()
                    + "` when they are running.");
        }
    }
}
