#!/bin/sh
# Imitates the official image. To save a start, the server itself creates root's remote account.
set -e
case $1 in -*) set -- mysqld "$@" ;; mysqld) ;; *) exec "$@" ;; esac
if [ "$(id -u)" = 0 ]; then
  find /var/lib/mysql ! -user mysql -exec chown mysql: {} +
  exec setpriv --reuid mysql --regid mysql --clear-groups "$0" "$@"
fi
if [ ! -d /var/lib/mysql/mysql ]; then
  cp -r /seed/. /var/lib/mysql
  echo "SET sql_log_bin = 0;
CREATE USER root@'%' IDENTIFIED BY '$MYSQL_ROOT_PASSWORD';
GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;" > /tmp/root.sql
  set -- "$@" --init-file=/tmp/root.sql
fi
exec "$@"
