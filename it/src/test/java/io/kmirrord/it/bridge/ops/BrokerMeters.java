// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.common.TopicPartition;

/** Reads a broker's meters over JMX of the same host. */
public final class BrokerMeters implements AutoCloseable {
    private final JMXConnector connector;
    private final MBeanServerConnection beans;

    private BrokerMeters(JMXConnector connector) throws IOException {
        this.connector = connector;
        this.beans = connector.getMBeanServerConnection();
    }

    @SuppressWarnings("BanJNDI") // the address comes from a process of this test on this host
    public static BrokerMeters of(long pid) throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        try {
            return new BrokerMeters(
                    JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())));
        } finally {
            machine.detach();
        }
    }

    long count(String meter, String topic) throws JMException, IOException {
        ObjectName name = new ObjectName("kafka.server:type=BrokerTopicMetrics,name=" + meter + ",topic=" + topic);
        return (Long) beans.getAttribute(name, "Count");
    }

    /** Returns the names of the fetcher threads that have fetched a partition and still own it. */
    public List<String> fetchers(TopicPartition partition) throws JMException, IOException {
        ObjectName lags = new ObjectName("kafka.server:type=FetcherLagMetrics,topic=" + partition.topic()
                + ",partition=" + partition.partition() + ",*");
        return beans.queryNames(lags, null).stream()
                .map(name -> name.getKeyProperty("clientId"))
                .toList();
    }

    /** Returns an attribute that is a number, of whatever kind. */
    double number(String bean, String attribute) throws JMException, IOException {
        return ((Number) beans.getAttribute(new ObjectName(bean), attribute)).doubleValue();
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
