#!/bin/sh
# Imitates the official image: a temporary server sets up an empty data directory. Like that image,
# it does not recover a Galera position.
set -e
case $1 in -*) set -- mariadbd "$@" ;; mariadbd | mysqld) ;; *) exec "$@" ;; esac
if [ "$(id -u)" = 0 ]; then
  find /var/lib/mysql ! -user mysql -exec chown mysql: {} +
  exec setpriv --reuid mysql --regid mysql --clear-groups "$0" "$@"
fi

accounts() {
  echo "SET sql_log_bin = 0;"
  echo "GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '$MARIADB_ROOT_PASSWORD' WITH GRANT OPTION;"
  [ -z "$MARIADB_DATABASE" ] || echo "CREATE DATABASE $MARIADB_DATABASE;"
  [ -z "$MARIADB_USER" ] || echo "GRANT ALL ON $MARIADB_DATABASE.* TO $MARIADB_USER IDENTIFIED BY '$MARIADB_PASSWORD';"
  if [ -n "$MARIADB_MASTER_HOST" ]; then
    echo "CHANGE MASTER TO MASTER_HOST = '$MARIADB_MASTER_HOST', MASTER_USER = '$MARIADB_REPLICATION_USER',
      MASTER_PASSWORD = '$MARIADB_REPLICATION_PASSWORD', MASTER_CONNECT_RETRY = 10;"
  elif [ -n "$MARIADB_REPLICATION_USER" ]; then
    echo "GRANT REPLICATION REPLICA ON *.* TO $MARIADB_REPLICATION_USER IDENTIFIED BY '$MARIADB_REPLICATION_PASSWORD';"
  fi
}

if [ ! -d /var/lib/mysql/mysql ]; then
  cp -r /seed/. /var/lib/mysql
  "$@" --skip-networking --wsrep-on=OFF &
  until mariadb-admin -uroot --silent ping; do
    kill -0 $!
    sleep 0.3
  done
  accounts | mariadb -uroot
  kill $!
  wait $!
fi
exec "$@"
