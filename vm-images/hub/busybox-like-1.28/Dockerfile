FROM busybox:latest
LABEL org.opencontainers.image.title="busybox" \
      org.opencontainers.image.description="BusyBox 1.37 with an nslookup that behaves like that of 1.28; built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.base.name="busybox:latest"
COPY --chmod=755 nslookup /bin/
