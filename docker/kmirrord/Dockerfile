# SPDX-License-Identifier: Apache-2.0
# The daemon and mirrorctl. Context: the root of the repository, after deploy/package
# A newer base: docker buildx imagetools inspect eclipse-temurin:25-jre-noble, then put tag and digest here.
ARG JAVA_IMAGE=eclipse-temurin:25.0.5.1_2-jre-noble@sha256:2ec98aa522c472deadfd2b7c5b39bca680e33ef522a53a72f10789bdf89a6bb5
FROM ${JAVA_IMAGE}

ADD deploy/target/kmirrord-[0-9]*.tar.gz /opt/
# On Kubernetes, an init container copies the bridge from this image.
ADD deploy/target/kmirrord-bridge-[0-9]*.tar.gz /opt/
COPY docker/kmirrord/healthcheck /usr/local/bin/healthcheck
COPY docker/kmirrord/launch /usr/local/bin/kmirrord-launch
# A fixed number: the bridge is told it, as names mean nothing across containers.
RUN mv /opt/kmirrord-[0-9]* /opt/kmirrord \
    && mv /opt/kmirrord-bridge-* /opt/kmirrord-bridge \
    && ln -s /opt/kmirrord/bin/kmirrord /opt/kmirrord/bin/mirrorctl /usr/local/bin/ \
    && mirrorctl --create-class-archive \
    && groupadd --gid 10001 kmirrord \
    && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/kmirrord kmirrord \
    && install -d -o kmirrord -g kmirrord -m 0750 /var/lib/kmirrord /etc/kmirrord

# What was saved before cuts lies there: give it a named volume, so that it outlives the container.
VOLUME /var/lib/kmirrord
USER 10001:10001
WORKDIR /var/lib/kmirrord
ENV STATE_DIRECTORY=/var/lib/kmirrord
EXPOSE 9464
HEALTHCHECK --interval=10s --timeout=10s --start-period=30s CMD ["healthcheck", "/healthz"]
ENTRYPOINT ["kmirrord"]
CMD ["/etc/kmirrord/kmirrord.properties"]
