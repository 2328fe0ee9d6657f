# Three members of a MongoDB replica set and two daemons, to see on one host how they work together. In earnest each
# member has a host of its own. jwks/jwks.json beside this file holds the keys tokens are checked against: the issuer's,
# or some to try it with:
#
#     mkdir deploy/jwks && evidencectl key new --key key.json --jwks deploy/jwks/jwks.json
#     docker compose -f deploy/compose.yaml up --build --detach
#
# The passwords are made by the first start and stay in the volume `secrets`.
name: evidenced

x-member: &member
  image: mongo:7.0
  # What a daemon that was killed had begun holds its study up until the limit: 60 seconds, as MongoDB is shipped.
  command: [mongod, --replSet, rs0, --keyFile, /secrets/members, --setParameter, transactionLifetimeLimitSeconds=15]
  restart: unless-stopped
  depends_on:
    secrets:
      condition: service_completed_successfully
  healthcheck:
    test: [CMD, mongosh, --quiet, --eval, "db.hello().ok"]
    interval: 5s
    timeout: 10s
    start_period: 60s

x-daemon: &daemon
  image: evidenced:1.0.0
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  restart: unless-stopped
  depends_on:
    lock-certificates:
      condition: service_completed_successfully
    replica-set:
      condition: service_completed_successfully
  stop_grace_period: 45s # the daemon ends itself after 30
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 2g # the default of EVIDENCED_MEMORY_MIB; change both together
  environment: &environment
    EVIDENCED_LOCK_HOMES: evidenced-1=evidenced-1:8082,evidenced-2=evidenced-2:8082
    EVIDENCED_LOCK_LISTEN: 0.0.0.0:8082
    EVIDENCED_LOCK_CA_FILE: /secrets/locks/ca.crt
    EVIDENCED_STORE: mongodb://evidenced@mongodb-1,mongodb-2,mongodb-3/evidenced?replicaSet=rs0&authSource=admin
    EVIDENCED_STORE_PASSWORD_FILE: /secrets/evidenced
    EVIDENCED_TOKEN_JWKS: /etc/evidenced/jwks/jwks.json
    EVIDENCED_TOKEN_ISSUER: https://login.example.org
    EVIDENCED_TOKEN_AUDIENCE: evidenced
    EVIDENCED_TRUSTED_PROXIES: 172.16.0.0/12,192.168.0.0/16 # a proxy on this host comes in with Docker's address

x-keys: &keys ./jwks:/etc/evidenced/jwks:ro # a directory, so that new ones arrive; the daemon watches the file

services:
  evidenced-1:
    <<: *daemon
    environment:
      <<: *environment
      EVIDENCED_LOCK_NODE: evidenced-1
      EVIDENCED_LOCK_CERT_FILE: /secrets/locks/evidenced-1.crt
      EVIDENCED_LOCK_KEY_FILE: /secrets/locks/evidenced-1.key
    volumes: [data-1:/data, secrets:/secrets:ro, *keys]
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8081"]
  evidenced-2:
    <<: *daemon
    environment:
      <<: *environment
      EVIDENCED_LOCK_NODE: evidenced-2
      EVIDENCED_LOCK_CERT_FILE: /secrets/locks/evidenced-2.crt
      EVIDENCED_LOCK_KEY_FILE: /secrets/locks/evidenced-2.key
    volumes: [data-2:/data, secrets:/secrets:ro, *keys]
    ports: ["127.0.0.1:8090:8080", "127.0.0.1:8091:8081"]

  mongodb-1:
    <<: *member
    volumes: [mongodb-1:/data/db, secrets:/secrets:ro]
  mongodb-2:
    <<: *member
    volumes: [mongodb-2:/data/db, secrets:/secrets:ro]
  mongodb-3:
    <<: *member
    volumes: [mongodb-3:/data/db, secrets:/secrets:ro]

  # What the members know each other by, and the passwords; each readable by whom it concerns alone.
  secrets:
    image: mongo:7.0
    user: root
    volumes: [secrets:/secrets]
    entrypoint: [bash, -ec]
    command:
      - |
        make() {
            [ -e "/secrets/$$1" ] && return
            head -c "$$2" /dev/urandom | base64 -w 0 | tr -d '=+/' >"/secrets/$$1.new"
            chown "$$3" "/secrets/$$1.new"
            chmod 400 "/secrets/$$1.new"
            mv "/secrets/$$1.new" "/secrets/$$1"
        }
        make members 600 mongodb
        make administrator 24 root
        make evidenced 24 10001

  lock-certificates:
    image: mongo:7.0
    user: root
    volumes: [secrets:/secrets, ./lock-certificates:/lock-certificates:ro]
    entrypoint: [sh, -ec]
    command:
      - sh /lock-certificates /secrets/locks evidenced-1 evidenced-2; cd /secrets/locks; chown 10001 . *.crt *.key

  # Until there is an account MongoDB takes orders from its own host: that is why this one shares the first member's.
  replica-set:
    image: mongo:7.0
    user: root
    network_mode: service:mongodb-1
    depends_on:
      mongodb-1: { condition: service_healthy }
      mongodb-2: { condition: service_healthy }
      mongodb-3: { condition: service_healthy }
    volumes: [secrets:/secrets:ro]
    entrypoint: [mongosh, --quiet, --eval]
    command:
      - |
        const read = name => require('fs').readFileSync('/secrets/' + name, 'utf8');
        const admin = db.getSiblingDB('admin');
        const known = () => { try { return admin.auth('administrator', read('administrator')).ok; } catch { return false; } };
        if (!db.hello().setName) {
          const members = [1, 2, 3].map(n => ({ _id: n, host: `mongodb-$${n}:27017`, priority: n === 1 ? 2 : 1 }));
          rs.initiate({ _id: 'rs0', members });
        }
        while (!db.hello().isWritablePrimary) sleep(200); // its priority makes the first member that
        if (!known()) admin.createUser({ user: 'administrator', pwd: read('administrator'), roles: ['root'] });
        const roles = [{ role: 'readWrite', db: 'evidenced' }, { role: 'clusterMonitor', db: 'admin' }]; // to read that limit
        if (known() && !admin.getUser('evidenced')) admin.createUser({ user: 'evidenced', pwd: read('evidenced'), roles });

volumes:
  data-1:
  data-2:
  mongodb-1:
  mongodb-2:
  mongodb-3:
  secrets:
