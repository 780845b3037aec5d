// One PostgreSQL server, which begins as a primary or as a copy of one.

import { command, debian, image, type ProcessDefinition } from 'ordeal';

/**
 * Words: a folder, the other nodes, whether it is the first, and the names of standbys to wait for.
 * Whoever finds a primary becomes a copy of it; without one, the first is primary, or who was it
 * before.
 *
 * The data directory is replaced by renames, so a crash cannot leave half of one to start from.
 * PostgreSQL syncs a base backup when it starts from it. The script syncs the output of `initdb`
 * itself, because old versions ignore a failed sync. A crash during a start can leave an empty lock
 * file, which PostgreSQL expects its operator to remove.
 */
const START = `data=$1/data
leads() {
  [ "$(psql --host="$1" --username=ordeal -Atc 'SELECT pg_is_in_recovery()' postgres 2>&1)" = f ]
}
while :; do
  for node in $2; do
    leads "$node" || continue
    rm -rf "$1/copy"
    [ ! -d "$data" ] || { mv "$data" "$1/copy" && rm -rf "$1/copy"; }
    pg_basebackup --host="$node" --username=ordeal --pgdata="$1/copy" --checkpoint=fast --no-sync &&
    touch "$1/copy/standby.signal" && mv "$1/copy" "$data" &&
    set -- "$1" "$2" "$3" "" "host=$node user=ordeal application_name=standby" &&
    break 2
  done
  [ -s "$data/PG_VERSION" ] && [ ! -e "$data/standby.signal" ] && break
  [ "$3" = first ] && [ ! -d "$data" ] && rm -rf "$1/copy" &&
  initdb --pgdata="$1/copy" --username=ordeal --auth=trust --no-locale --encoding=UTF8 --no-sync &&
  printf 'host %s all all trust\\n' all replication >> "$1/copy/pg_hba.conf" &&
  find "$1/copy" -print0 | xargs -0 -n 128 -P 8 sync && mv "$1/copy" "$data" &&
  break
  sleep 0.2
done
sync "$1" || exit 1
[ -s "$data/postmaster.pid" ] || rm -f "$data/postmaster.pid"
exec postgres -D "$data" -c listen_addresses='*' -c port=5432 -c unix_socket_directories= \\
  -c deadlock_timeout=20ms -c synchronous_standby_names="$4" \${5:+-c "primary_conninfo=$5"}`;

/** Without `words` it is a primary, and alone. */
export const server = (
  folder: string,
  words: readonly string[] = ['', 'first', ''],
  settings = '',
): ProcessDefinition => ({
  run: [debian('postgresql-15', '/bin/sh'), command('sh')],
  args: ['-c', `${START} ${settings}`, 'sh', folder, ...words],
  env: {
    PATH: '/usr/lib/postgresql/15/bin:/usr/local/bin:/usr/bin:/bin',
    PGCONNECT_TIMEOUT: '2',
  },
  stop: { signal: 'SIGINT' },
});

/** A single server for the simulator, which runs the `postgres` image but no shell script. */
export const simulatedServer = (...settings: readonly string[]): ProcessDefinition => ({
  run: image('postgres:15'),
  args: ['deadlock_timeout=20ms', ...settings].flatMap((setting) => ['-c', setting]),
  env: { POSTGRES_USER: 'ordeal', POSTGRES_DB: 'postgres', POSTGRES_HOST_AUTH_METHOD: 'trust' },
  stop: { signal: 'SIGINT' },
});
