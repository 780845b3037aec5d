# Has the variables, the user and the data directory of bitnami/postgresql-repmgr.
ARG BASE
FROM $BASE
USER root
RUN echo 'postgres:x:1001:0::/tmp:/bin/sh' >> /etc/passwd \
  && install -d -o 1001 /bitnami/postgresql /var/run/postgresql
ENV PATH=/usr/lib/postgresql/15/bin:/usr/bin PGDATA=/bitnami/postgresql/data
USER 1001
EXPOSE 5432
ENTRYPOINT ["bash", "/entrypoint.sh"]
COPY entrypoint.sh /
