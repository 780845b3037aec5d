# A stand-in for the official PostgreSQL image. BASE has Debian's postgresql-15.
ARG BASE
FROM $BASE
USER root
RUN echo 'postgres:x:999:999::/var/lib/postgresql:/bin/sh' >> /etc/passwd && echo 'postgres:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /var/lib/postgresql/data /var/run/postgresql /docker-entrypoint-initdb.d
ENV PATH=/usr/lib/postgresql/15/bin:/usr/local/bin:/usr/sbin:/usr/bin PGDATA=/var/lib/postgresql/data
ARG INITDB_ARGS
ENV POSTGRES_INITDB_ARGS=$INITDB_ARGS
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/postgresql/data
EXPOSE 5432
STOPSIGNAL SIGINT
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]
