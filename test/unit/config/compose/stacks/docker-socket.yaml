# refused: 7:9: the engine's socket is not handed on
services:
  traefik:
    image: traefik:v3
    command: --providers.docker
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
  whoami: { image: traefik/whoami, labels: ["traefik.enable=true"] }
