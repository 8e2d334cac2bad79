// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.lineNN;

import io.kmirrord.bridge.kafka.ClientLine;
import java.util.Map;
import kafka.server.KafkaApis;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.network.Request;

/** Adapter for client requests on one Kafka minor version. */
final class ClientNN implements ClientLine {
    @Override
    public RequestContext context(Object request) {
        return ((Request) request).context();
    }

    @Override
    public AbstractRequest body(Object request) {
        // Unlike body(), this has the same signature in every Kafka version.
        return ((Request) request).loggableRequest();
    }

    @Override
    public void respond(KafkaApis apis, Object request, AbstractResponse response) {
        apis.requestHelper().sendMaybeThrottle((Request) request, response);
    }

    @Override
    public void disconnect(KafkaApis apis, Object request) {
        apis.requestChannel().closeConnection((Request) request, Map.of());
    }

    @Override
    public boolean authorizesOnCluster(KafkaApis apis, Object request, AclOperation operation) {
        return apis.authHelper()
                .authorize(context(request), operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME, true, true, 1);
    }
}
