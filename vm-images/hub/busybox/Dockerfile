FROM scratch
ARG VERSION
LABEL org.opencontainers.image.title="busybox" \
      org.opencontainers.image.description="BusyBox for linux/amd64 from Debian's package busybox-static, which lacks some applets of its upstream's defaults, such as adduser and pkill; not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="scratch" \
      org.opencontainers.image.licenses="GPL-2.0-only"
COPY etc/ /etc/
# Drydock's builder runs this file of src/image/builder.
RUN recipes/busybox.ts
CMD ["sh"]
