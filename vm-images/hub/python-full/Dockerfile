FROM python:3.13-slim
ARG VERSION
LABEL org.opencontainers.image.title="python" \
      org.opencontainers.image.description="Python with compilers, headers and common tools from Debian 13 (trixie) for linux/amd64; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="python:3.13-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/python-full.ts
