# Three nodes on one machine, for development. Needs Docker Compose 2.23.1 or newer.
#
#   docker compose -f config/compose.yaml up --wait        # builds the image if it is missing, or with --build
#   redis-cli -p 7301 set greeting hello                   # the other nodes have the ports 7302 and 7303
#   docker compose -f config/compose.yaml exec n1 murmur status
#   docker compose -f config/compose.yaml down             # add --volumes to delete the data
#
# The dashboard is at http://127.0.0.1:7380/. There are no passwords and no TLS, so all ports are published only on the
# loopback address.
name: murmur

x-node: &node
  image: murmur:0.8.0-SNAPSHOT
  pull_policy: never
  command: [node, --config, /etc/murmur/murmur.conf]
  configs:
    - source: murmur
      target: /etc/murmur/murmur.conf
  # This leaves room for commands beside the node.
  mem_limit: 768m
  cap_drop: [ALL]
  stop_grace_period: 30s
  healthcheck:
    test: [CMD, murmur, probe]
    interval: 15s
    start_period: 3m

services:
  n1:
    <<: *node
    # All nodes use this image.
    build: ..
    environment: {MURMUR_NODE_NAME: n1}
    ports: ["127.0.0.1:7301:7378", "127.0.0.1:7380:7380"]
    volumes: ["n1:/data"]
  n2:
    <<: *node
    environment: {MURMUR_NODE_NAME: n2}
    ports: ["127.0.0.1:7302:7378"]
    volumes: ["n2:/data"]
  n3:
    <<: *node
    environment: {MURMUR_NODE_NAME: n3}
    ports: ["127.0.0.1:7303:7378"]
    volumes: ["n3:/data"]

volumes:
  n1:
  n2:
  n3:

configs:
  murmur:
    content: |
      murmur {
        node { bind = "0.0.0.0", data = "/data", memory = 512 MiB }
        ports { single = 7378, links = 7356 }
        cluster.nodes = ["n1=n1:7355", "n2=n2:7355", "n3=n3:7355"]
        namespaces.default.protocol = raft
        redis.server-name = redis
        access.dangerously-open-to-the-network = true
      }
