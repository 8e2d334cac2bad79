// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a client. Immutable.
 *
 * @param bootstrap the addresses for the first metadata request; not empty
 * @param clientId sent with each request, shows up in the broker's quotas and logs
 * @param addressMap see {@link AddressMap}
 * @param connectTimeout of one address
 * @param requestTimeout without a response for this long (a fetch: plus its maxWaitMs), and without a byte of a response arriving in that
 *     time, the connection is closed
 * @param apiTimeout how long calls that look up leaders keep retrying
 * @param backoff between connects to the same broker, and between retries
 * @param idleTimeout a connection without requests for this long is closed
 * @param maxFrameBytes a response announced larger than this is rejected before memory is allocated
 * @param security TLS and SASL
 * @param resolver names to addresses
 * @param random for jitter and the order of the bootstrap list; used from several threads
 * @param clusterId the only cluster that may respond; null: the one that responds first
 */
public record WireConfig(
        List<Endpoint> bootstrap,
        String clientId,
        AddressMap addressMap,
        Duration connectTimeout,
        Duration requestTimeout,
        Duration apiTimeout,
        Backoff backoff,
        Duration idleTimeout,
        int maxFrameBytes,
        ChannelSecurity security,
        HostResolver resolver,
        RandomGenerator random,
        @Nullable String clusterId) {

    /** Below the three to six minutes after which cloud load balancers and NAT gateways silently drop an idle connection. */
    public static final Duration DEFAULT_IDLE = Duration.ofMinutes(2);

    public WireConfig {
        bootstrap = List.copyOf(bootstrap);
        if (bootstrap.isEmpty()) {
            throw new IllegalArgumentException("the bootstrap list is empty; accepted: at least one host:port");
        }
        if (maxFrameBytes < 1 << 16) {
            throw new IllegalArgumentException("maxFrameBytes " + maxFrameBytes + "; accepted: 65536 or more");
        }
    }

    /**
     * PLAINTEXT with the defaults: connect 10 s, request 30 s, API 60 s, back-off 100 ms to 3 s, idle 2 min, frames to
     * 256 MiB.
     */
    public static WireConfig of(List<Endpoint> bootstrap, String clientId, RandomGenerator random) {
        return new WireConfig(
                bootstrap,
                clientId,
                AddressMap.identity(),
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                Duration.ofSeconds(60),
                new Backoff(Duration.ofMillis(100), Duration.ofSeconds(3)),
                DEFAULT_IDLE,
                256 << 20,
                ChannelSecurity.plaintext(),
                HostResolver.jvm(),
                random,
                null);
    }

    public WireConfig withAddressMap(AddressMap map) {
        return with(map, connectTimeout, requestTimeout, apiTimeout, security, clusterId);
    }

    public WireConfig withTimeouts(Duration connect, Duration request, Duration api) {
        return with(addressMap, connect, request, api, security, clusterId);
    }

    public WireConfig withIdleTimeout(Duration idle) {
        return new WireConfig(
                bootstrap,
                clientId,
                addressMap,
                connectTimeout,
                requestTimeout,
                apiTimeout,
                backoff,
                idle,
                maxFrameBytes,
                security,
                resolver,
                random,
                clusterId);
    }

    public WireConfig withSecurity(ChannelSecurity channelSecurity) {
        return with(addressMap, connectTimeout, requestTimeout, apiTimeout, channelSecurity, clusterId);
    }

    /** Returns a config that rejects responses from any other cluster. */
    public WireConfig withClusterId(@Nullable String id) {
        return with(addressMap, connectTimeout, requestTimeout, apiTimeout, security, id);
    }

    private WireConfig with(
            AddressMap map,
            Duration connect,
            Duration request,
            Duration api,
            ChannelSecurity channelSecurity,
            @Nullable String id) {
        return new WireConfig(
                bootstrap,
                clientId,
                map,
                connect,
                request,
                api,
                backoff,
                idleTimeout,
                maxFrameBytes,
                channelSecurity,
                resolver,
                random,
                id);
    }
}
