# Four MinIO nodes with two drives each, behind nginx.

x-store: &store
  image: ordeal-stand-in/servers/minio
  pull_policy: never
  command: >-
    server --console-address :9001 --certs-dir /etc/minio/${SCHEME:-http}
    ${HOSTS-${SCHEME:-http}://store{1...4}}/drive{1...2}
  expose: ["9000", "9001"]
  environment:
    MINIO_ROOT_USER: keeper
    MINIO_ROOT_PASSWORD: four-stores-secret
    MINIO_FS_OSYNC: ${OSYNC:-on}
    MINIO_UPDATE: "off"
    MINIO_CALLHOME_ENABLE: "off"
  configs:
    - { source: ca, target: /etc/minio/https/CAs/ca.crt }
    - { source: certificate, target: /etc/minio/https/public.crt }
    - { source: key, target: /etc/minio/https/private.key }

services:
  store1:
    <<: *store
    hostname: store1
    volumes: ["store1-a:/drive1", "store1-b:/drive2"]
  store2:
    <<: *store
    hostname: store2
    volumes: ["store2-a:/drive1", "store2-b:/drive2"]
  store3:
    <<: *store
    hostname: store3
    volumes: ["store3-a:/drive1", "store3-b:/drive2"]
  store4:
    <<: *store
    hostname: store4
    volumes: ["store4-a:/drive1", "store4-b:/drive2"]
  front:
    image: ordeal-stand-in/servers/nginx
    pull_policy: never
    volumes:
      - ./nginx-${SCHEME:-http}.conf:/etc/nginx/nginx.conf:ro
      - ./certs:/certs:ro
    ports: ["9000:9000"]
    depends_on: [store1, store2, store3, store4]

configs:
  ca: { file: ./certs/ca.crt }
  certificate: { file: ./certs/server.crt }
  key: { file: ./certs/server.key }

volumes:
  store1-a:
  store1-b:
  store2-a:
  store2-b:
  store3-a:
  store3-b:
  store4-a:
  store4-b:
