// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;

/** Holds the next thread of a broker that enters a method, with its locks, until this is closed. Not thread-safe. */
record Breakpoint(VirtualMachine broker) implements AutoCloseable {
    /** The broker must have been started with this option. */
    static final String JVM_OPTION = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

    static Breakpoint in(KafkaNode node, String type, String method)
            throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.ProcessAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("pid")).setValue(Long.toString(node.pid()));
        VirtualMachine broker = connector.attach(arguments);
        BreakpointRequest request = broker.eventRequestManager()
                .createBreakpointRequest(broker.classesByName(type)
                        .get(0)
                        .methodsByName(method)
                        .get(0)
                        .location());
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        request.addCountFilter(1);
        request.enable();
        return new Breakpoint(broker);
    }

    void awaitHit() throws InterruptedException {
        assertThat(broker.eventQueue().remove(UnevenSites.SOON.toMillis()))
                .hasAtLeastOneElementOfType(BreakpointEvent.class);
    }

    @Override
    public void close() {
        broker.dispose();
    }
}
