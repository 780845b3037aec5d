# A stand-in for the official Redis image. BASE has Debian's redis-server.
ARG BASE
FROM $BASE
USER root
WORKDIR /data
VOLUME /data
EXPOSE 6379
ENTRYPOINT []
CMD ["redis-server", "--protected-mode", "no"]
