#!/bin/sh
# Starts as the official image does: at the first start, a temporary server on loopback creates the root user.
set -e
case $1 in -*) set -- mongod "$@" ;; esac
case $1 in mongod | mongos) ;; *) exec "$@" ;; esac
if [ "$(id -u)" = 0 ]; then
  chown mongodb:mongodb /data/db /data/configdb
  exec chroot --userspec=mongodb:mongodb / "$0" "$@"
fi
[ "$1" = mongod ] || exec "$@"
if [ -n "$MONGO_INITDB_ROOT_USERNAME" ]; then
  set -- "$@" --auth
  if [ ! -e /data/db/WiredTiger ]; then
    mongod --bind_ip 127.0.0.1 --fork --logpath /tmp/temporary-server.log
    mongosh --quiet admin --eval \
      "db.createUser({ user: '$MONGO_INITDB_ROOT_USERNAME', pwd: '$MONGO_INITDB_ROOT_PASSWORD', roles: ['root'] })"
    mongod --shutdown
  fi
fi
case "$*" in *--bind_ip*) exec "$@" ;; esac
exec "$@" --bind_ip_all
