FROM apache/hadoop:3.4.1
ARG VERSION
LABEL org.opencontainers.image.title="apache/spark" \
      org.opencontainers.image.description="Apache Spark's release of PySpark, and JupyterLab, with OpenJDK and Python from Debian 13 (trixie) for linux/amd64; built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="apache/hadoop:3.4.1"
USER root
ENV SPARK_HOME=/opt/spark \
    PATH=$PATH:/opt/spark/bin
RUN --mount=type=bind,target=/context --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common --mount=type=bind,source=missing-commands,target=/missing-commands bash -eu /context/install.sh
USER spark
WORKDIR /opt/spark/work-dir
