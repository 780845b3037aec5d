# nodes: redis-primary redis-replica sentinel
version: "3.8"
services:
  redis-primary:
    image: redis:7.2-alpine
    container_name: redis-primary
    command: redis-server --appendonly yes
    ports: ["6379:6379"]
    volumes: ["redis-data:/data"]
    restart: unless-stopped
  redis-replica:
    image: redis:7.2-alpine
    command: redis-server --replicaof redis-primary 6379
    depends_on: [redis-primary]
  sentinel:
    image: redis:7.2-alpine
    command: redis-sentinel /etc/sentinel.conf
    depends_on: [redis-primary]
volumes:
  redis-data:
