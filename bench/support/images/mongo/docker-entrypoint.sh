#!/bin/sh
# Starts as the official image does. With an empty data directory, init scripts first run against a
# temporary server on loopback. There is no mongosh, so only shell scripts work, and no login.
set -e
case $1 in -*) set -- mongod "$@" ;; esac
[ "$1" = mongod ] || exec "$@"
if [ "$(id -u)" = 0 ]; then
  chown mongodb:mongodb /data/db
  exec chroot --userspec=mongodb:mongodb / "$0" "$@"
fi
scripts=/docker-entrypoint-initdb.d
if [ -n "$MONGO_INITDB_ROOT_USERNAME" ] || ls $scripts/*.js 2> /dev/null; then
  echo 'this stand-in has no mongosh, which a root user and .js init scripts need' >&2
  exit 1
fi
if [ ! -e /data/db/WiredTiger ] && ls $scripts/*.sh 2> /dev/null; then
  mongod --bind_ip 127.0.0.1 --fork --logpath /tmp/temporary-server.log
  for file in $scripts/*.sh; do bash -e "$file"; done
  mongod --shutdown
fi
case "$*" in *--bind_ip*) exec "$@" ;; esac
exec "$@" --bind_ip_all
