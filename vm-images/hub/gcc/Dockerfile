FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="gcc" \
      org.opencontainers.image.description="The C and C++ compilers of GCC with binutils, make and the libraries' static and shared files from Debian 13 (trixie) for linux/amd64; no link-time optimisation or sanitizers; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/gcc.ts
ENV GCC_VERSION=${VERSION}
CMD ["bash"]
