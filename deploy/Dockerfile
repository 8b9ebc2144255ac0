# The image of proglog, for nodes and gateways. They differ only in their command.
#
#   docker build -f deploy/Dockerfile -t proglog .
#
# The final stage contains Node, the built package and its production dependencies. It runs as user
# 1000 and writes only to its volumes, so its root can be mounted read-only.
#
# Without a network the stages that call npm can't run. Replace them with an image that has the
# package in /app: --build-arg PACKAGE=<image>.
ARG NODE_IMAGE=node:26-trixie-slim
ARG PACKAGE=package

FROM ${NODE_IMAGE} AS build
WORKDIR /build
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
COPY tsconfig.json tsconfig.build.json ./
COPY scripts/build.ts scripts/
COPY scripts/codegen scripts/codegen
COPY proto/descriptors.binpb proto/
COPY src src
RUN npm run build

FROM ${NODE_IMAGE} AS dependencies
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
RUN npm ci --omit=dev --ignore-scripts

FROM ${NODE_IMAGE} AS package
WORKDIR /app
COPY --from=dependencies /app/node_modules node_modules
COPY --from=build /build/dist dist
COPY bin bin
COPY proto proto
COPY package.json LICENSE ./

FROM ${PACKAGE} AS chosen

FROM ${NODE_IMAGE}
COPY --from=chosen /app /app
COPY deploy/healthy.js deploy/healthy.sh /app/
RUN chmod 755 /app/bin/proglog.js /app/bin/proglog-node.js \
    && ln -s /app/bin/proglog.js /usr/local/bin/proglog \
    && ln -s /app/bin/proglog-node.js /usr/local/bin/proglog-node
# A new volume gets the owner of the directory where it's mounted. Compose mounts one at /slots.
RUN mkdir -m 700 /data /slots && chown 1000:1000 /data /slots
# A node listens on all addresses, of IPv6 and IPv4, and tells others the container's own. So it
# needs an access file, TLS or PROGLOG_ALLOW_UNAUTHENTICATED=true. Node.js has four threads for disk
# and DNS calls by default, and reads get half of them.
ENV NODE_ENV=production \
    UV_THREADPOOL_SIZE=16 \
    PROGLOG_DATA_DIR=/data \
    PROGLOG_HTTP_ADDR=[::]:5000 \
    PROGLOG_RPC_ADDR=[::]:8400 \
    PROGLOG_PROBE_ADDR=127.0.0.1:5099
WORKDIR /data
USER 1000:1000
VOLUME /data
EXPOSE 5000 8400
# After SIGTERM the process ends by itself within --shutdown-timeout-ms.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=3s --start-period=30s --retries=3 \
  CMD ["bash", "/app/healthy.sh"]
ENTRYPOINT ["node", "/app/bin/proglog-node.js"]
CMD ["start"]
