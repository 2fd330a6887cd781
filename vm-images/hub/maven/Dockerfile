FROM openjdk:21
ARG VERSION
LABEL org.opencontainers.image.title="maven" \
      org.opencontainers.image.description="Maven and OpenJDK from Debian 13 (trixie) for linux/amd64; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="openjdk:21"
RUN --mount=type=bind,target=/context --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common sh -eu /context/install.sh
ENV MAVEN_HOME=/usr/share/maven \
    MAVEN_CONFIG=/root/.m2
CMD ["mvn"]
