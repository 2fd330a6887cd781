FROM debian:trixie-slim
ARG VERSION
LABEL org.opencontainers.image.title="ruby" \
      org.opencontainers.image.description="Ruby from Debian 13 (trixie) for linux/amd64 with RubyGems and Bundler; built from Debian's packages by Drydock, not the image of that name on Docker Hub" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.base.name="debian:trixie-slim"
# Drydock's builder runs this file of src/image/builder.
RUN recipes/ruby.ts
COPY --chmod=755 bin/ /usr/local/bin/
# system: a Gemfile.lock made with another Bundler does not fetch that one
ENV LANG=C.UTF-8 \
    RUBY_VERSION=${VERSION} \
    GEM_HOME=/usr/local/bundle \
    BUNDLE_SILENCE_ROOT_WARNING=1 \
    BUNDLE_VERSION=system \
    BUNDLE_APP_CONFIG=/usr/local/bundle \
    PATH=/usr/local/bundle/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
CMD ["irb"]
