FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="astral/uv" \
      org.opencontainers.image.description="uv from its wheel on PyPI for linux/amd64, on Debian 13 (trixie); built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/uv.ts
WORKDIR /io
ENTRYPOINT ["/uv"]
