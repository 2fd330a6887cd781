FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="python" \
      org.opencontainers.image.description="Python and pip from Debian 13 (trixie) for linux/amd64; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/python.ts
# The bytecode of a package is written when it is installed, as everywhere: without it each start of a container would
# compile anew. PYTHONDONTWRITEBYTECODE is not set for the same reason.
# The sandbox's authority is in the system's store; the library requests brings a store of its own.
ENV LANG=C.UTF-8 \
    REQUESTS_CA_BUNDLE=/etc/ssl/certs/ca-certificates.crt \
    PYTHON_VERSION=${VERSION}
CMD ["python3"]
