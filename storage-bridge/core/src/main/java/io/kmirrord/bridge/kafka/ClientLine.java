// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import kafka.server.KafkaApis;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;

/** Adapter for the requests of clients, whose class differs between Kafka versions. Stateless, thread-safe. */
public interface ClientLine {
    RequestContext context(Object request);

    /** Returns the parsed request. Config values in it are redacted. */
    AbstractRequest body(Object request);

    /** Sends a response, subject to the client's request quota. */
    void respond(KafkaApis apis, Object request, AbstractResponse response);

    /** Closes the connection of a request without a response. */
    void disconnect(KafkaApis apis, Object request);

    /** Returns whether the sender of a request may run an operation on the cluster resource. */
    boolean authorizesOnCluster(KafkaApis apis, Object request, AclOperation operation);
}
