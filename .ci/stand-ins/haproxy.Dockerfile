ARG JAVA_IMAGE
FROM ${JAVA_IMAGE}

COPY . /opt/haproxy/
ENV LD_LIBRARY_PATH=/opt/haproxy
USER nobody
CMD ["/opt/haproxy/haproxy", "-W", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
