FROM openjdk:21
ARG VERSION
LABEL org.opencontainers.image.title="cassandra" \
      org.opencontainers.image.description="Apache Cassandra's released jars and cqlsh, with OpenJDK and Python from Debian 13 (trixie) for linux/amd64; built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="openjdk:21"
ENV CASSANDRA_HOME=/opt/cassandra \
    CASSANDRA_CONF=/etc/cassandra \
    CASSANDRA_VERSION=${VERSION} \
    PATH=/opt/cassandra/bin:$PATH
RUN --mount=type=bind,target=/context --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common sh -eu /context/install.sh
VOLUME /var/lib/cassandra
EXPOSE 7000 7001 7199 9042 9160
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["cassandra", "-f"]
