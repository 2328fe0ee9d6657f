# One daemon with a store of its own. jwks/jwks.json beside this file holds the keys tokens are checked against: the
# issuer's, or some to try it with:
#
#     mkdir deploy/jwks && evidencectl key new --key key.json --jwks deploy/jwks/jwks.json
#     docker compose -f deploy/compose.embedded.yaml up --build --wait
name: evidenced-embedded

services:
  evidenced:
    image: evidenced:1.0.0
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    restart: unless-stopped
    stop_grace_period: 45s # the daemon ends itself after 30
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 2g # the default of EVIDENCED_MEMORY_MIB; change both together
    environment:
      EVIDENCED_TOKEN_JWKS: /etc/evidenced/jwks/jwks.json
      EVIDENCED_TOKEN_ISSUER: https://login.example.org
      EVIDENCED_TOKEN_AUDIENCE: evidenced
      EVIDENCED_TRUSTED_PROXIES: 172.16.0.0/12,192.168.0.0/16 # a proxy on this host comes in with Docker's address
    volumes:
      - data:/data
      - ./jwks:/etc/evidenced/jwks:ro # a directory, so that new keys arrive; the daemon watches the file
    ports:
      - 127.0.0.1:8080:8080
      - 127.0.0.1:8081:8081 # metrics

  backup:
    image: evidenced:1.0.0
    pull_policy: never # built above
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    init: true
    network_mode: none
    volumes: ["data:/data"]
    depends_on:
      evidenced: { condition: service_healthy }
    entrypoint: [sh, -c, "while :; do if evidenced-backup 14; then sleep 1d; else sleep 10m; fi; done"]

volumes:
  data:
