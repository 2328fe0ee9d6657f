# docker build -f deploy/Dockerfile -t evidenced .
#
# docs/operating/hosting.md says how to run it. It writes to /data alone and runs with a read-only root.

FROM debian:12-slim AS build
WORKDIR /src
# It installs GCC 16 and Node.js 26.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY deploy/bootstrap deploy/
RUN sh deploy/bootstrap demo && apt-get install -q -y --no-install-recommends ccache
COPY Makefile VERSION ./
COPY mk mk
COPY include include
COPY src src
COPY api/openapi.json api/openapi-3.0.json api/openapi-core.json api/
# The cache lets an interrupted build resume, and an update compile only what changed.
RUN --mount=type=cache,target=/var/cache/ccache CCACHE_DIR=/var/cache/ccache make -j"$(nproc)" CFLAGS=-g1
COPY .npmrc package.json package-lock.json ./
COPY api/client api/client
COPY web web
COPY docs docs
COPY examples/review examples/review
RUN make console example
COPY bin/evidenced-backup bin/evidenced-local bin/
# Copied files have the checkout's modes, which may shut the image's user out.
RUN chmod -R a+rX web/dist && chmod 755 bin/*

FROM debian:12-slim
# The libraries the programs are linked with, whom TLS trusts, and curl for the health check.
RUN apt-get update -q \
    && apt-get install -q -y --no-install-recommends \
        ca-certificates curl libbson-1.0-0 libcurl4 libjansson4 libmicrohttpd12 libmongoc-1.0-0 \
        librocksdb7.8 libssl3 libuv1 libexpat1 libzip4 libarchive13 libutf8proc2 libxlsxwriter4 liblinear4 libsodium23 libsqlite3-0 zlib1g \
        libpng16-16 libjpeg62-turbo \
    && rm -rf /var/lib/apt/lists/* \
    && install -d -o 10001 -g 10001 -m 0700 /data
COPY --from=build /src/build/release/evidenced /src/build/release/evidencectl /src/bin/* /usr/local/bin/
COPY --from=build /src/web/dist /usr/local/share/evidenced/console
COPY --from=build /src/examples/review/dist /usr/local/share/evidenced/examples/review/dist

# Inside a container nobody is at its loopback. Beyond it the daemon needs EVIDENCED_SIGN_IN_URL or EVIDENCED_TOKEN_JWKS.
ENV EVIDENCED_DATA=/data EVIDENCED_LISTEN=0.0.0.0:8080 EVIDENCED_ADMIN_LISTEN=0.0.0.0:8081 TMPDIR=/data
EXPOSE 8080 8081
VOLUME /data
USER 10001:10001
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
    CMD ["sh", "-c", "curl -fsS -o /dev/null --noproxy localhost --unix-socket \"$EVIDENCED_DATA/control.sock\" http://localhost/readyz"]
ENTRYPOINT ["evidenced"]
