# A stand-in for the official Miniflux image. The context has the program from Debian 13.
ARG BASE
FROM $BASE
COPY miniflux /usr/bin/
ENV LISTEN_ADDR=0.0.0.0:8080
EXPOSE 8080
ENTRYPOINT []
CMD ["miniflux"]
