# For a team: one daemon with built-in sign-in, HTTPS through Caddy, and daily backups. In this directory:
#
#     printf 'SITE=reviews.example.org\nCOMPOSE_FILE=compose.https.yaml\n' >.env
#     docker compose up --build --wait
#     docker compose exec evidenced evidencectl sign-in-link
name: evidenced-https

x-evidenced: &evidenced
  image: evidenced:1.0.0
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  volumes: ["data:/data"]

services:
  evidenced:
    <<: *evidenced
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    stop_grace_period: 45s # the daemon ends itself after 30
    mem_limit: 2g # the default of EVIDENCED_MEMORY_MIB; change both together
    environment:
      EVIDENCED_SIGN_IN_URL: https://${SITE:?set SITE to the host name, in .env}
      EVIDENCED_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16 # no port is published, so only Caddy connects

  caddy:
    image: caddy:2
    restart: unless-stopped
    environment:
      SITE: ${SITE}
      UPSTREAM: evidenced:8080
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro", "certificates:/data"]
    ports: ["80:80", "443:443", "443:443/udp"]

  backup:
    <<: *evidenced
    pull_policy: never # built above
    init: true
    network_mode: none
    depends_on:
      evidenced: { condition: service_healthy }
    entrypoint: [sh, -c, "while :; do if evidenced-backup 14; then sleep 1d; else sleep 10m; fi; done"]

volumes:
  data:
  certificates:
