# Three monitors, which all must run for the first start:
#   echo "FSID=$(uuidgen)" > .env                  # only once: the fsid must not change
#   SOURCE_COMMIT=$(tools/lib/commit) docker compose up --detach
#   docker compose exec mon-a monctl status
x-monitor: &monitor
  # Only the service keys builds the image. Docker can refuse several builds of one tag at once.
  image: swift-ceph-mon
  pull_policy: never
  restart: unless-stopped
  depends_on: {keys: {condition: service_completed_successfully}}

x-environment: &environment
  FSID: ${FSID:?set FSID in .env to a UUID from uuidgen}
  MON_HOST: a=172.30.17.11,b=172.30.17.12,c=172.30.17.13

services:
  # Generates the monitors' shared keyring on the first start.
  keys:
    image: swift-ceph-mon
    build: {context: ., args: {SOURCE_COMMIT: "${SOURCE_COMMIT:-unknown}"}}
    pull_policy: never
    entrypoint: [sh, -c, 'test -e "$$0" || swift-ceph-mon --generate-keyring "$$0"', /var/lib/ceph/keyring]
    healthcheck: {disable: true}
    network_mode: none
    volumes: [keys:/var/lib/ceph]
  mon-a:
    <<: *monitor
    environment: {<<: *environment, MON_ID: a}
    volumes: [mon-a:/var/lib/ceph, keys:/etc/ceph:ro]
    networks: {ceph: {ipv4_address: 172.30.17.11}}
  mon-b:
    <<: *monitor
    environment: {<<: *environment, MON_ID: b}
    volumes: [mon-b:/var/lib/ceph, keys:/etc/ceph:ro]
    networks: {ceph: {ipv4_address: 172.30.17.12}}
  mon-c:
    <<: *monitor
    environment: {<<: *environment, MON_ID: c}
    volumes: [mon-c:/var/lib/ceph, keys:/etc/ceph:ro]
    networks: {ceph: {ipv4_address: 172.30.17.13}}

networks:
  ceph:
    ipam: {config: [{subnet: 172.30.17.0/24}]}

volumes:
  keys:
  mon-a:
  mon-b:
  mon-c:
