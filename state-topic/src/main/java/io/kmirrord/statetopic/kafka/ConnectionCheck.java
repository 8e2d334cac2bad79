// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds the reason why a cluster does not respond to Kafka's clients. Stateless; blocks for some seconds at most. */
public final class ConnectionCheck {
    private static final long RESPONSE_MS = 1_000;

    private ConnectionCheck() {}

    /**
     * Tries the addresses of a cluster, one after the other, until one accepts a connection.
     *
     * @return why no address does, with the address; empty if one does and uses the client's security protocol
     * @throws StateTopicException LOGIN_REFUSED if one uses a different security protocol from the client
     */
    public static List<String> explain(StateTopicConfig config) {
        String configured = String.valueOf(config.clientProperties().getOrDefault("security.protocol", "PLAINTEXT"));
        List<String> problems = new ArrayList<>();
        for (String address : BootstrapAddresses.of(config.clientProperties())) {
            try {
                Optional<String> spoken = ListenerProbe.protocol(address);
                if (spoken.isPresent() && !fits(spoken.get(), configured.toUpperCase(Locale.ROOT))) {
                    throw new StateTopicException(
                            Reason.LOGIN_REFUSED,
                            address + " uses " + spoken.get() + ", but this client's security.protocol is "
                                    + configured);
                }
                return List.of();
            } catch (IOException e) {
                problems.add(address + ": " + e.getMessage());
            }
        }
        return Collections.unmodifiableList(problems);
    }

    /**
     * Returns if a cluster may be running.
     *
     * @throws StateTopicException UNREACHABLE if all its addresses refuse connections, which Kafka's clients retry until their timeout
     */
    public static void requireListening(StateTopicConfig config) {
        List<String> addresses = BootstrapAddresses.of(config.clientProperties());
        if (!addresses.isEmpty() && addresses.stream().allMatch(ListenerProbe::refuses)) {
            throw new StateTopicException(Reason.UNREACHABLE, String.join(", ", addresses) + ": Connection refused");
        }
    }

    /**
     * Returns whether any address of a cluster reacts within a second. Brokers log the probe as a failed authentication, so it is only for
     * a cluster that is suspected to be down.
     */
    public static boolean responds(StateTopicConfig config) {
        CompletableFuture<Boolean> first = new CompletableFuture<>();
        for (String address : BootstrapAddresses.of(config.clientProperties())) {
            Thread.startVirtualThread(() -> ListenerProbe.resolve(address)
                    .forEach(one -> Thread.startVirtualThread(() -> {
                        if (ListenerProbe.reacts(one)) {
                            first.complete(true);
                        }
                    })));
        }
        return first.completeOnTimeout(false, RESPONSE_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static boolean fits(String spoken, String configured) {
        return spoken.equals(ListenerProbe.ANY_TLS) ? configured.endsWith("SSL") : spoken.equals(configured);
    }
}
