#!/bin/sh
# Writes zoo.cfg and myid from the official image's variables: only once, and without a sync.
set -ef
if [ "$(id -u)" = 0 ]; then
  chown -R zookeeper /data /datalog
  exec setpriv --reuid zookeeper --regid zookeeper --clear-groups "$0" "$@"
fi
[ -f /conf/zoo.cfg ] || printf '%s\n' dataDir=/data dataLogDir=/datalog \
  "tickTime=${ZOO_TICK_TIME:-2000}" "initLimit=${ZOO_INIT_LIMIT:-5}" "syncLimit=${ZOO_SYNC_LIMIT:-2}" \
  "maxClientCnxns=${ZOO_MAX_CLIENT_CNXNS:-60}" "admin.enableServer=${ZOO_ADMINSERVER_ENABLED:-true}" \
  ${ZOO_SERVERS:-server.1=localhost:2888:3888;2181} $ZOO_CFG_EXTRA > /conf/zoo.cfg
[ -f /data/myid ] || echo "${ZOO_MY_ID:-1}" > /data/myid
exec "$@"
