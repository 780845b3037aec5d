# A stand-in for the official mariadb image. BASE has Debian's mariadb-server and util-linux.
ARG BASE
FROM $BASE
USER root
# The system tables are created once, because that takes longer than the rest of a first start.
RUN echo 'mysql:x:999:999::/var/lib/mysql:/bin/sh' >> /etc/passwd && echo 'mysql:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /var/lib/mysql /run/mysqld /docker-entrypoint-initdb.d \
  && printf '%s\n' '[mariadbd]' skip_name_resolve innodb_log_file_size=8M innodb_buffer_pool_size=32M \
    '!includedir /etc/mysql/conf.d/' > /etc/mysql/my.cnf \
  && mariadb-install-db --user=mysql --datadir=/seed --skip-test-db --skip-name-resolve \
    --auth-root-authentication-method=normal \
  && rm -r /seed/sys
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]
