# Imitates the valkey/valkey image.
ARG BASE
FROM $BASE
USER root
COPY docker-entrypoint.sh /usr/local/bin/
RUN echo valkey:x:999:999::/data:/bin/sh >> /etc/passwd && echo valkey:x:999: >> /etc/group \
  && ln -s /opt/conda/bin/valkey-* /usr/local/bin/ && install -d -o valkey -g valkey /data
WORKDIR /data
EXPOSE 6379
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["valkey-server"]
