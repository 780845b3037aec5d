# Imitates the official redis image.
ARG BASE
FROM $BASE
USER root
COPY docker-entrypoint.sh /usr/local/bin/
RUN echo redis:x:999:999::/data:/bin/sh >> /etc/passwd && echo redis:x:999: >> /etc/group \
  && ln -s /usr/bin/redis-server /usr/local/bin/redis-sentinel && install -d -o redis -g redis /data
VOLUME /data
WORKDIR /data
EXPOSE 6379
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]
