# nodes: api-1 api-2 api-3
# beside: proxy
services:
  proxy:
    image: nginx:1.27
    ports: ["80:80"]
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf:ro"]
    depends_on: [api]
  api:
    image: example/api:1
    expose: [8080]
    deploy:
      replicas: 3
      resources: { limits: { memory: 256M } }
