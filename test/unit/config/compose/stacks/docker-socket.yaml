# refused: 7:9: traefik cannot be isolated: it has the container engine's socket
services:
  traefik:
    image: traefik:v3
    command: --providers.docker
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
  whoami: { image: traefik/whoami, labels: ["traefik.enable=true"] }
