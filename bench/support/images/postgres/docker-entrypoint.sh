#!/bin/sh
# Starts as the official image does. With an empty data directory, a temporary server on the Unix
# socket first gets the password, the database and the init scripts.
set -e
case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"
if [ "$(id -u)" = 0 ]; then
  install -d -o postgres -g postgres -m 700 "$PGDATA"
  exec chroot --userspec=postgres:postgres / "$0" "$@"
fi
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  export PGUSER="${POSTGRES_USER:-postgres}"
  database=${POSTGRES_DB:-$PGUSER}
  initdb --username="$PGUSER" --auth=trust --no-locale --encoding=UTF8 $POSTGRES_INITDB_ARGS
  echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >> "$PGDATA/pg_hba.conf"
  echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
  pg_ctl --wait --options="-c listen_addresses=''" start
  echo "ALTER ROLE CURRENT_USER PASSWORD :'password'" | psql --set password="$POSTGRES_PASSWORD" postgres
  [ "$database" = postgres ] || createdb "$database"
  for file in /docker-entrypoint-initdb.d/*; do
    case $file in
      *.sql) psql --set ON_ERROR_STOP=1 --file "$file" "$database" ;;
      *.sh) bash -e "$file" ;;
    esac
  done
  pg_ctl --wait --mode=fast stop
fi
exec "$@"
