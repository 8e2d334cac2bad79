// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;

/** A selector of Kafka's clients that opens each connection by its route. Confined like the selector. */
record RoutedSelector(Selectable selector, Routes routes) implements Selectable {
    @Override
    public void connect(String id, InetSocketAddress advertised, int sendBytes, int receiveBytes) throws IOException {
        selector.connect(id, routes.resolve(advertised.getHostString(), advertised.getPort()), sendBytes, receiveBytes);
    }

    @Override
    public void wakeup() {
        selector.wakeup();
    }

    @Override
    public void close() {
        selector.close();
    }

    @Override
    public void close(String id) {
        selector.close(id);
    }

    @Override
    public void send(NetworkSend send) {
        selector.send(send);
    }

    @Override
    public void poll(long timeoutMs) throws IOException {
        selector.poll(timeoutMs);
    }

    @Override
    public List<NetworkSend> completedSends() {
        return selector.completedSends();
    }

    @Override
    public Collection<NetworkReceive> completedReceives() {
        return selector.completedReceives();
    }

    @Override
    public Map<String, ChannelState> disconnected() {
        return selector.disconnected();
    }

    @Override
    public List<String> connected() {
        return selector.connected();
    }

    @Override
    public void mute(String id) {
        selector.mute(id);
    }

    @Override
    public void unmute(String id) {
        selector.unmute(id);
    }

    @Override
    public void muteAll() {
        selector.muteAll();
    }

    @Override
    public void unmuteAll() {
        selector.unmuteAll();
    }

    @Override
    public boolean isChannelReady(String id) {
        return selector.isChannelReady(id);
    }
}
