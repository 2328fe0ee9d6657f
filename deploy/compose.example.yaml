# The example review, for one person on this computer. It prints a link that signs you in:
#
#     docker compose -f deploy/compose.example.yaml up --build
#
# If port 8080 is taken, write PORT=8090 into the file .env in this directory.
name: evidenced-example

services:
  evidenced:
    image: evidenced:1.0.0
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    entrypoint: [evidenced-local, --container, /data, "${PORT:-8080}"]
    stop_grace_period: 45s # the daemon ends itself after 30
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 2g # the default of memory-mib
    environment:
      EVIDENCED_DATA: /data/data # where evidenced-local puts it, for the health check and evidencectl
    volumes: ["data:/data"]
    ports: ["127.0.0.1:${PORT:-8080}:${PORT:-8080}"] # one number on both sides, because the link has it

volumes:
  data:
