# nodes: minio
services:
  minio:
    image: minio/minio
    command: server /data
    volumes: ["data:/data"]
volumes: { data: { external: true } }
