FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="apache/hadoop" \
      org.opencontainers.image.description="Apache Hadoop's released jars of HDFS, with OpenJDK from Debian 13 (trixie) for linux/amd64; built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
ENV JAVA_HOME=/usr/lib/jvm/java-21-openjdk-amd64 \
    HADOOP_HOME=/opt/hadoop \
    HADOOP_CONF_DIR=/etc/hadoop \
    LANG=C.UTF-8 \
    PATH=$PATH:/opt/hadoop/bin
RUN --mount=type=bind,target=/context --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common --mount=type=bind,source=missing-commands,target=/missing-commands sh -eu /context/install.sh
USER hadoop
WORKDIR /opt/hadoop
ENTRYPOINT ["/opt/starter.sh"]
CMD ["bash"]
