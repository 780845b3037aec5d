# A stand-in for the official mysql image. BASE has util-linux, and MySQL in /opt/conda.
ARG BASE
FROM $BASE
USER root
ENV PATH=/usr/local/bin:/usr/bin:/opt/conda/bin
# The system tables are created once. Without auto.cnf, each server generates its own UUID.
RUN echo 'mysql:x:999:999::/var/lib/mysql:/bin/sh' >> /etc/passwd && echo 'mysql:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /var/lib/mysql /seed /etc/mysql/conf.d /docker-entrypoint-initdb.d \
  && printf '%s\n' '[mysqld]' datadir=/var/lib/mysql skip_name_resolve innodb_redo_log_capacity=8M \
    innodb_buffer_pool_size=32M '!includedir /etc/mysql/conf.d/' > /etc/my.cnf \
  && mysqld --initialize-insecure --user=mysql --datadir=/seed \
  && rm /seed/auto.cnf
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306 33060
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mysqld"]
