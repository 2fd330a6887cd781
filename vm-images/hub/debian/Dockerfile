FROM scratch
ARG VERSION
LABEL org.opencontainers.image.title="debian" \
      org.opencontainers.image.description="Debian 13 (trixie) for linux/386, the smallest system without documentation; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="scratch"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/debian.ts
CMD ["bash"]
