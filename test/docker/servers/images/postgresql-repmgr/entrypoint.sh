# Starts PostgreSQL and repmgrd. A node that finds a primary becomes a copy of it. Unlike Bitnami's
# script, a former primary resumes only if all of its partners are standbys.
set -eu
export PGPASSWORD=$REPMGR_PASSWORD PGUSER=repmgr PGDATABASE=repmgr PGCONNECT_TIMEOUT=2
config=/tmp/repmgr.conf
fresh=$PGDATA.new
first=${REPMGR_PRIMARY_HOST:-$REPMGR_NODE_NETWORK_NAME}

cat > $config <<END
node_id=${REPMGR_NODE_NAME##*-}
node_name='$REPMGR_NODE_NAME'
conninfo='host=$REPMGR_NODE_NETWORK_NAME user=repmgr dbname=repmgr connect_timeout=2 tcp_user_timeout=3000'
data_directory='$PGDATA'
failover='automatic'
promote_command='repmgr -f $config standby promote'
follow_command='repmgr -f $config standby follow --upstream-node-id=%n'
reconnect_attempts=${REPMGR_RECONNECT_ATTEMPTS:-3}
reconnect_interval=${REPMGR_RECONNECT_INTERVAL:-5}
include_if_exists '/bitnami/repmgr/conf/repmgr.conf'
END

create() {
  initdb -D "$fresh" -U postgres --pwfile=<(echo "$POSTGRESQL_POSTGRES_PASSWORD") \
    --no-locale --encoding=UTF8 --no-sync --wal-segsize=1
  postgres --single -F -D "$fresh" postgres <<END
CREATE USER repmgr SUPERUSER PASSWORD '$REPMGR_PASSWORD'
ALTER USER repmgr SET synchronous_commit = local
CREATE DATABASE repmgr OWNER repmgr STRATEGY file_copy
CREATE USER $POSTGRESQL_USERNAME PASSWORD '$POSTGRESQL_PASSWORD'
CREATE DATABASE $POSTGRESQL_DATABASE OWNER $POSTGRESQL_USERNAME STRATEGY file_copy
END
  printf 'host %s all all scram-sha-256\n' all replication >> "$fresh/pg_hba.conf"
  local standbys=${POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS:-0}
  cat >> "$fresh/postgresql.conf" <<END
listen_addresses = '*'
shared_preload_libraries = 'repmgr'
shared_buffers = 16MB
max_connections = ${POSTGRESQL_MAX_CONNECTIONS:-100}
ssl = ${POSTGRESQL_ENABLE_TLS:-no}
ssl_cert_file = '${POSTGRESQL_TLS_CERT_FILE:-}'
ssl_key_file = '/tmp/server.key'
synchronous_commit = ${POSTGRESQL_SYNCHRONOUS_COMMIT_MODE:-on}
wal_keep_size = 128MB
synchronous_standby_names = '$([ "$standbys" = 0 ] || echo "ANY $standbys (*)")'
include_if_exists '/opt/bitnami/postgresql/conf/conf.d/extended.conf'
END
}

copy() {
  pg_basebackup -d "host=$primary application_name=$REPMGR_NODE_NAME" -D "$fresh" \
    --write-recovery-conf --checkpoint=fast --no-sync --no-manifest
}

# Renames ensure that a crash leaves no partial data directory.
replace_data() {
  [ ! -d "$PGDATA" ] || mv "$PGDATA" "$PGDATA.old"
  mv "$fresh" "$PGDATA"
  sync "${PGDATA%/*}"
}

while :; do
  rm -rf "$fresh" "$PGDATA.old"
  primary='' silent=''
  for partner in ${REPMGR_PARTNER_NODES//,/ }; do
    [ "$partner" != "$REPMGR_NODE_NETWORK_NAME" ] || continue
    case $(psql -h "$partner" -Atc 'SELECT pg_is_in_recovery() FROM repmgr.nodes LIMIT 1' 2>&1) in
      f) primary=$partner ;;
      t) ;;
      *) silent=$partner ;;
    esac
  done
  if [ -n "$primary" ]; then
    copy && replace_data && break
  elif [ -d "$PGDATA" ]; then
    [ -e "$PGDATA/standby.signal" ] || [ -z "$silent" ] && break
  elif [ "$first" = "$REPMGR_NODE_NETWORK_NAME" ] && [ ! -e "$PGDATA.used" ]; then
    create
    replace_data
    break
  fi
  sleep 1
done

touch "$PGDATA.used"
rm -f /tmp/repmgrd.pid "$PGDATA/postmaster.pid" /var/run/postgresql/.s.PGSQL.*
[ "${POSTGRESQL_ENABLE_TLS:-no}" = no ] || install -m 600 "$POSTGRESQL_TLS_KEY_FILE" /tmp/server.key
postgres &
server=$!
trap 'kill -INT $server; wait $server' TERM
(
  until pg_isready -q; do sleep 0.3; done
  # On a standby, both commands exit if there is no primary.
  while :; do
    role=$([ -e "$PGDATA/standby.signal" ] && echo standby || echo primary)
    repmgr -f $config "$role" register --force &&
      repmgrd -f $config --daemonize=false -p /tmp/repmgrd.pid || sleep 1
  done
) &
wait $server
