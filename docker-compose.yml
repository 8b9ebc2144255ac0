# A cluster of any size, and one gateway on localhost:5000 (HTTP) and 127.0.0.1:8400 (gRPC).
#
#   docker compose up -d --build --scale proglog-node=3
#   curl -H 'content-type: application/json' -d '{"message": "hello"}' http://localhost:5000/Data
#
# All nodes get the same --join: the name of their service, which resolves to all of them. New nodes
# join the cluster that they find there, or form one together. docs/operate/compose.md says how to add
# and remove nodes, how to stop and start the cluster, and how to use TLS.
x-proglog:
  &proglog # With the version in the name, Compose builds a new release even without --build.
  image: proglog:0.14.0
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Time to leave the cluster or hand over leadership, and to finish the requests under way.
  stop_grace_period: 20s
  restart: unless-stopped

services:
  proglog-node:
    <<: *proglog
    # Builds the image for both services. If both did, Docker could refuse the second build.
    build:
      context: .
      dockerfile: deploy/Dockerfile
    command: [start]
    environment:
      PROGLOG_JOIN: proglog-node:8400
      # Only this project's containers can reach the nodes.
      PROGLOG_ALLOW_UNAUTHENTICATED: "true"
      # Each replica locks a slot of this volume, and keeps its node there.
      PROGLOG_SLOTS_DIR: /slots
      # Replicas that are removed by scaling leave the cluster. If all are stopped, none leaves.
      PROGLOG_LEAVE_ON_TERMINATE: "true"
      # A replica that was killed is removed after this many seconds, as soon as that's safe.
      PROGLOG_DEAD_SERVER_AFTER: "300"
      # Off by default. With 0.0.0.0:9092, Kafka's clients in this network use proglog-node:9092.
      # Set it in the file .env, so that replicas that you add later get it too.
      PROGLOG_KAFKA_ADDR: ${PROGLOG_KAFKA_ADDR:-}
      # For a bucket. Each of these is passed on only if the shell or the file .env sets it.
      PROGLOG_BUCKET:
      PROGLOG_BUCKET_ENDPOINT:
      PROGLOG_BUCKET_REGION:
      PROGLOG_BUCKET_VIRTUAL_HOSTED:
      PROGLOG_BUCKET_CACHE_BYTES:
      PROGLOG_BUCKET_BYTES_PER_SECOND:
      PROGLOG_BACKUP_INTERVAL_MS:
      PROGLOG_BACKUP_KEEP_MS:
      AWS_ACCESS_KEY_ID:
      AWS_SECRET_ACCESS_KEY:
      AWS_SESSION_TOKEN:
      AWS_REGION:
      AWS_EC2_METADATA_DISABLED:
    # If a replica's anonymous volume /data holds a node, that node moves into a slot by itself.
    volumes: [/data, "slots:/slots"]
    deploy:
      replicas: 3

  gateway:
    <<: *proglog
    command: [gateway]
    environment:
      PROGLOG_JOIN: proglog-node:8400
      # The ports are published only on loopback. Set up an access file or TLS before you change that.
      PROGLOG_ALLOW_UNAUTHENTICATED: "true"
      # The public name of a proxy in front of the gateway, if the shell or the file .env sets it.
      PROGLOG_ALLOW_HOST:
      # For Client and the proglog command. The gateway passes each connection to a node.
      # To turn this port off, put PROGLOG_RPC_PROXY_ADDR= into the file .env.
      PROGLOG_RPC_PROXY_ADDR: "${PROGLOG_RPC_PROXY_ADDR-[::]:8400}"
    # The image must exist first. A gateway doesn't need any node to start.
    depends_on: [proglog-node]
    # If one of these ports is in use, set its variable in the file .env.
    ports:
      - "127.0.0.1:${PROGLOG_HTTP_PORT:-5000}:5000"
      - "127.0.0.1:${PROGLOG_RPC_PORT:-8400}:8400"

volumes:
  # All records. Only `down --volumes` deletes them. With a fixed `name`, two projects would share
  # the volume, so it has none.
  slots:
