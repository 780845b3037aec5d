# Imitates the official image, whose entry point is the server.
ARG BASE
FROM $BASE
USER root
EXPOSE 4222 6222 8222
ENTRYPOINT ["/usr/sbin/nats-server"]
