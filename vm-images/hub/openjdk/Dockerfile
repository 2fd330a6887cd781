FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="openjdk" \
      org.opencontainers.image.description="OpenJDK (HotSpot) with the modules that programs without windows use (of java.desktop what needs no screen) and without javac's --release, from Debian 13 (trixie) for linux/amd64; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
RUN --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common --mount=type=bind,source=missing-commands,target=/missing-commands --mount=type=bind,source=install.sh,target=/install.sh sh -eu /install.sh
ENV JAVA_HOME=/usr/lib/jvm/java-21-openjdk-amd64 \
    JAVA_VERSION=${VERSION} \
    LANG=C.UTF-8
CMD ["jshell"]
