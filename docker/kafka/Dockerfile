# SPDX-License-Identifier: Apache-2.0
# A stock Kafka node with the storage bridge. Context: the root of the repository, after deploy/package
# Not for apache/kafka-native, which cannot load agents.
# Another release: docker buildx imagetools inspect apache/kafka:4.3.2, then --build-arg KAFKA_IMAGE=apache/kafka:4.3.2@sha256:...
ARG KAFKA_IMAGE=apache/kafka:4.4.0@sha256:833b867a9585a141da455dc2b57431c65cbccb27f11c91f694444cca9f777e0f
FROM ${KAFKA_IMAGE}

USER root
ADD deploy/target/kmirrord-bridge-[0-9]*.tar.gz /opt/
# The socket's folder is a volume that the daemon's container shares: owner and mode of an empty volume are these.
RUN mv /opt/kmirrord-bridge-* /opt/kmirrord-bridge \
    && addgroup -g 10001 kmirrord \
    && mkdir -p /run/kmirrord-bridge \
    && chown appuser:kmirrord /run/kmirrord-bridge \
    && chmod 2750 /run/kmirrord-bridge

USER appuser
ENV JDK_JAVA_OPTIONS=-javaagent:/opt/kmirrord-bridge/bridge/storage-bridge.jar=socket.path=/run/kmirrord-bridge/bridge.sock,allowed.users=10001,fences.required=true
VOLUME /run/kmirrord-bridge
