# A stand-in for the official MariaDB image. BASE has Debian's mariadb-server.
ARG BASE
FROM $BASE
USER root
RUN echo 'mysql:x:999:999::/var/lib/mysql:/bin/sh' >> /etc/passwd && echo 'mysql:x:999:' >> /etc/group \
  && install -d -o 999 -g 999 /var/lib/mysql /run/mysqld
COPY start.sh /usr/local/bin/
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["/bin/sh", "-e", "/usr/local/bin/start.sh"]
