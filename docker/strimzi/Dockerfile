# SPDX-License-Identifier: Apache-2.0
# Strimzi's Kafka image with the storage bridge and the daemon. Context: the root of the repository, after deploy/package
# No default, because the base must match the operator: --build-arg STRIMZI_IMAGE=quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
ARG STRIMZI_IMAGE
ARG JAVA_IMAGE=eclipse-temurin:25.0.5.1_2-jre-noble@sha256:2ec98aa522c472deadfd2b7c5b39bca680e33ef522a53a72f10789bdf89a6bb5
FROM ${JAVA_IMAGE} AS java
FROM ${STRIMZI_IMAGE}

USER root
# For the daemon and mirrorctl. The broker keeps the Java of the base image.
COPY --from=java /opt/java/openjdk /usr/lib/jvm/kmirrord
ADD deploy/target/kmirrord-[0-9]*.tar.gz /opt/
ADD deploy/target/kmirrord-bridge-[0-9]*.tar.gz /opt/
COPY docker/kmirrord/launch /usr/local/bin/kmirrord-launch
# The check fails the build if the bridge does not support this Kafka version.
RUN mv /opt/kmirrord-[0-9]* /opt/kmirrord \
    && mv /opt/kmirrord-bridge-* /opt/kmirrord-bridge \
    && ln -s /opt/kmirrord/bin/kmirrord /opt/kmirrord/bin/mirrorctl /usr/local/bin/ \
    && mirrorctl --create-class-archive \
    && mv /opt/kafka/kafka_run.sh /opt/kafka/kafka_run.strimzi.sh \
    && java -jar /opt/kmirrord-bridge/bridge/storage-bridge.jar check /opt/kafka/libs
COPY docker/strimzi/kafka_run.sh /opt/kafka/kafka_run.sh

USER 1001
