# A stand-in for the official mariadb and mysql images. BASE has Debian's mariadb-server.
ARG BASE
FROM $BASE
USER root
RUN echo 'mysql:x:999:999::/var/lib/mysql:/bin/sh' >> /etc/passwd && echo 'mysql:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /var/lib/mysql /run/mysqld /docker-entrypoint-initdb.d
COPY docker-entrypoint.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]
