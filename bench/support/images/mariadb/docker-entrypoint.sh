#!/bin/sh
# Starts as the official images do. With an empty data directory, a temporary server on the Unix
# socket first gets the database, the users and the init scripts.
set -e
case $1 in mariadbd | mysqld) shift ;; -*) ;; *) exec "$@" ;; esac
set -- --user=mysql --datadir=/var/lib/mysql --skip-name-resolve "$@"
if [ ! -d /var/lib/mysql/mysql ]; then
  database=${MARIADB_DATABASE:-$MYSQL_DATABASE}
  user=${MARIADB_USER:-$MYSQL_USER}
  mariadb-install-db "$@" --skip-test-db
  mariadbd "$@" --skip-networking &
  server=$!
  until mariadb-admin --silent ping; do
    kill -0 $server
    sleep 0.2
  done
  mariadb -e "GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '${MARIADB_ROOT_PASSWORD:-$MYSQL_ROOT_PASSWORD}'"
  [ -z "$database" ] || mariadb -e "CREATE DATABASE \`$database\` CHARACTER SET utf8mb4"
  [ -z "$user" ] || mariadb -e "CREATE USER '$user'@'%' IDENTIFIED BY '${MARIADB_PASSWORD:-$MYSQL_PASSWORD}'"
  [ -z "$user" ] || [ -z "$database" ] || mariadb -e "GRANT ALL ON \`$database\`.* TO '$user'@'%'"
  for file in /docker-entrypoint-initdb.d/*; do
    case $file in
      *.sql) mariadb $database < "$file" ;;
      *.sh) bash -e "$file" ;;
    esac
  done
  kill $server
  wait $server
fi
exec mariadbd "$@"
