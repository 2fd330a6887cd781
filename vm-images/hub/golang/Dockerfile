FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="golang" \
      org.opencontainers.image.description="Go from Debian 13 (trixie) for linux/amd64: its compiler, linker and go command built for this processor alone, with the standard library compiled; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
ENV GOLANG_VERSION=${VERSION} GOTOOLCHAIN=local GOPATH=/go CGO_ENABLED=0
ENV PATH=/go/bin:/usr/local/go/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
RUN --mount=type=bind,source=packages,target=/packages --mount=type=bind,source=common,target=/common --mount=type=bind,source=missing-commands,target=/missing-commands --mount=type=bind,source=sandbox.go,target=/sandbox.go --mount=type=bind,source=install.sh,target=/install.sh sh -eu /install.sh
WORKDIR /go
CMD ["bash"]
