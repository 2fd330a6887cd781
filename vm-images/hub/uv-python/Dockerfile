FROM python:3.13-slim
LABEL org.opencontainers.image.title="astral/uv" \
      org.opencontainers.image.description="uv from its wheel on PyPI for linux/amd64, with Python from Debian 13 (trixie); built by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.base.name="python:3.13-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/uv.ts
ENV UV_TOOL_BIN_DIR=/usr/local/bin
CMD ["/usr/local/bin/uv"]
