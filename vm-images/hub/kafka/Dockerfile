FROM openjdk:21
ARG VERSION
LABEL org.opencontainers.image.title="apache/kafka" \
      org.opencontainers.image.description="Apache Kafka's released jars, with OpenJDK and kcat from Debian 13 (trixie) for linux/amd64; built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="openjdk:21"
RUN --mount=type=bind,target=/context --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common sh -eu /context/install.sh
USER appuser
EXPOSE 9092
VOLUME ["/etc/kafka/secrets", "/mnt/shared/config", "/var/lib/kafka/data"]
CMD ["/etc/kafka/docker/run"]
