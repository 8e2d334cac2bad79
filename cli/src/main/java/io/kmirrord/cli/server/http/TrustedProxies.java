// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.http;

import io.kmirrord.cli.base.io.CliError;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** The proxies whose X-Forwarded-For header names the caller. It resolves no host name. Immutable. */
public final class TrustedProxies {
    private final List<IpSubnetFilterRule> networks;

    /** Reads IP addresses and CIDR ranges, or throws CANNOT_SERVE. */
    public TrustedProxies(List<String> texts) {
        networks = texts.stream().map(TrustedProxies::network).toList();
    }

    private static IpSubnetFilterRule network(String text) {
        String[] parts = text.split("/", 2);
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
        if (address != null && (parts.length == 1 || parts[1].matches("[0-9]{1,3}"))) {
            int bits = address.getAddress().length * Byte.SIZE;
            int prefix = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
            if (prefix <= bits) {
                return new IpSubnetFilterRule(address, prefix, IpFilterRuleType.ACCEPT);
            }
        }
        throw CliError.CANNOT_SERVE.withRemedy(
                "pass --trusted-proxy with a value such as 10.0.0.5 or 10.0.0.0/24",
                "'" + text + "' is neither an IP address nor a CIDR range");
    }

    boolean contains(String address) {
        InetAddress parsed = NetUtil.createInetAddressFromIpAddressString(address);
        return parsed != null
                && networks.stream().anyMatch(network -> network.matches(new InetSocketAddress(parsed, 0)));
    }

    /** Returns the last address that a trusted proxy has added. The caller can have written all earlier ones. */
    String caller(String peer, String forwardedFor) {
        String[] hops = forwardedFor.split(",", -1);
        String caller = peer;
        for (int hop = hops.length - 1; hop >= 0 && contains(caller); hop--) {
            byte[] address = NetUtil.createByteArrayFromIpAddressString(hops[hop].strip());
            if (address == null) {
                break;
            }
            caller = NetUtil.bytesToIpAddress(address);
        }
        return caller;
    }
}
