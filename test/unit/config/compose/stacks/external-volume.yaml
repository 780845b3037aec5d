# refused: 7:20: external of volume data is not done here
services:
  minio:
    image: minio/minio
    command: server /data
    volumes: ["data:/data"]
volumes: { data: { external: true } }
