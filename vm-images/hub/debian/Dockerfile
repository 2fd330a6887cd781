FROM scratch
ARG VERSION
LABEL org.opencontainers.image.title="debian" \
      org.opencontainers.image.description="Debian 13 (trixie) for linux/amd64, the smallest system without documentation; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="scratch"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/debian.ts
# For uv, which Dockerfiles copy into any image. It has its own list of CAs, and no key in /etc/uv/uv.toml changes that for
# all of its releases. Its list of Pythons to download is replaced by one whose addresses say why there are none.
ENV SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt \
    UV_PYTHON_DOWNLOADS_JSON_URL=http://python.lab/uv/pythons.json
CMD ["bash"]
