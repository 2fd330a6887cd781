FROM python:3.13-slim AS builder
WORKDIR /site
COPY tides.py gauge.log.gz ./
RUN apt-get update \
    && apt-get install -y bc less \
    && gunzip gauge.log.gz \
    && python tides.py > index.html \
    && rm -rf gauge.log /var/lib/apt/lists/*

FROM busybox:1.37
WORKDIR /site
COPY --from=builder /site/index.html .
EXPOSE 8000
CMD ["httpd", "-f", "-p", "8000"]
