// The environment variables that Ordeal reads, for docs/reference/configuration.md. A test compares this list
// with the sources.

type Variables = readonly (readonly [names: string, effect: string])[];

/** Those of Ordeal's own process. */
export const processVariables: Variables = [
  [
    'ORDEAL_TUNNEL',
    '`1` reaches containers through [the tunnel](engines.md), even on a local engine',
  ],
  ['ORDEAL_PUBLISH_PORTS', 'an alias of `ORDEAL_TUNNEL`'],
  [
    'ORDEAL_SUBNET_RANGE',
    "the range of the [nodes' addresses](clusters.md#addresses); default: `198.18.0.0/15`",
  ],
  ['ORDEAL_BASE_IMAGE', 'a local base image for sandboxes and hosted nodes'],
  ['ORDEAL_DEBIAN_IMAGE', 'the image in which `debian(…)` runs `apt`'],
  [
    'ORDEAL_URL BASE_URL',
    'set by Ordeal for a [swept test command](../applications/sweep-tests.md): the address of the application',
  ],
  ['ORDEAL_OPENER', 'the program that opens reports, instead of the default browser'],
  [
    'ORDEAL_SIM_FILES',
    '`image` or `local`: where a simulated [built project](../simulator/node-simulation.md#built-projects) gets its files',
  ],
  [
    'ORDEAL_SIM_TURN_LIMIT_MS',
    'the CPU time for which a simulated node may compute without yielding',
  ],
  ['ORDEAL_REDIS_UPGRADE', 'the server binary to which the Redis suite upgrades'],
  ['ORDEAL_SHARDS', 'the number of shards of a [campaign](campaigns.md)'],
  ['ORDEAL_SLOT', "Swarm: this task's shard, counted from 0"],
  [
    'JOB_COMPLETION_INDEX ORDEAL_SHARD_LIST',
    "Kubernetes: the pod's index, and optionally the shard for each index",
  ],
  [
    'SLURM_ARRAY_TASK_ID SLURM_ARRAY_TASK_COUNT SLURM_ARRAY_TASK_MIN SLURM_ARRAY_TASK_STEP',
    "Slurm: determine this task's shard",
  ],
  ['CI_NODE_INDEX CI_NODE_TOTAL', "GitLab CI: determine this job's shard"],
  ['KUBECONFIG', 'passed on to kubectl'],
  ['KUBERNETES_SERVICE_HOST', "without a kubectl context, selects the pod's own cluster"],
  ['GITHUB_STEP_SUMMARY', "the file that receives a campaign's summary on GitHub Actions"],
  ['DOCKER_HOST DOCKER_CONTEXT', 'select the [Docker engine](engines.md)'],
  ['DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_CERT_PATH', 'TLS for `DOCKER_HOST`'],
  [
    'PGSSLMODE NODE_TLS_REJECT_UNAUTHORIZED',
    'ignored by a client with a [`tls` setting](tls.md#turning-the-check-off)',
  ],
  ['DOCKER_CONFIG', 'the directory with contexts and registry logins; default: `~/.docker`'],
  ['DOCKER_DEFAULT_PLATFORM', 'the [platform](engines.md#platforms) of services that set none'],
  ['DOCKER_BUILDKIT', '`0` or `false` disables BuildKit'],
  [
    'COMPOSE_FILE COMPOSE_PATH_SEPARATOR COMPOSE_PROFILES COMPOSE_PROJECT_NAME',
    'select [Compose](compose.md) files and profiles, and name the project',
  ],
  [
    'ANTITHESIS_SDK_LOCAL_OUTPUT',
    'the file to which a node writes its [assertions](assertions.md); normally set by Ordeal',
  ],
  ['DEBUG', '`ordeal:*` enables the debug log'],
  ['NO_COLOR FORCE_COLOR', 'disable or force colour'],
  ['CI TERM', '`CI` or `TERM=dumb` disables live progress; the latter also disables colour'],
  [
    'XDG_CACHE_HOME',
    'where the simulator caches extracted images, and files for Redis and PostgreSQL; default: `~/.cache`',
  ],
  [
    'XDG_STATE_HOME',
    'where [pending heal commands](attach.md) are kept; default: `~/.local/state`',
  ],
  ['XDG_RUNTIME_DIR', 'where to look for the socket of a rootless engine'],
  ['SUDO_UID', 'under sudo, the user as whom the process runtime starts servers'],
  ['TMPDIR', 'the directory for temporary files'],
  ['PATH HOME PWD', 'locate programs, the home directory and the project'],
  [
    'ORDEAL_OWNER ORDEAL_RUN ORDEAL_FOLDER ORDEAL_PARENT ORDEAL_SHARED ORDEAL_CONTROL ORDEAL_LOCKSTEP STUB_DEFINITION',
    'internal: Ordeal sets them for its child processes',
  ],
];

/** Those that it reads from the environment of a service or a simulated program. */
export const serviceVariables: Variables = [
  ['POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB', 'the login for PostgreSQL'],
  ['PATRONI_SUPERUSER_USERNAME PATRONI_SUPERUSER_PASSWORD', 'the login for Patroni'],
  ['PGUSER_SUPERUSER PGPASSWORD_SUPERUSER', 'the login for Spilo'],
  [
    'MYSQL_ROOT_PASSWORD MYSQL_RANDOM_ROOT_PASSWORD MYSQL_ROOT_HOST MYSQL_USER MYSQL_PASSWORD MYSQL_DATABASE',
    'the login for MySQL and MariaDB, as root if possible; also with the prefix `MARIADB_`',
  ],
  [
    'MONGO_INITDB_ROOT_USERNAME MONGO_INITDB_ROOT_PASSWORD MONGO_INITDB_DATABASE',
    'the login for MongoDB; also with the prefix `MONGODB_`',
  ],
  [
    'REDIS_ARGS VALKEY_EXTRA_FLAGS REDIS_PASSWORD VALKEY_PASSWORD',
    'the password for Redis, unless the command has `--requirepass`',
  ],
  [
    'POSTGRES_HOST_AUTH_METHOD POSTGRES_INITDB_ARGS PGPORT PGDATA',
    'configure a simulated PostgreSQL',
  ],
  [
    'NODE_OPTIONS NODE_PATH NODE_DEBUG NODE_NO_WARNINGS NODE_PENDING_DEPRECATION NODE_PRESERVE_SYMLINKS UV_THREADPOOL_SIZE',
    'configure a simulated Node.js program',
  ],
  [
    'MONGODB_REPLICA_SET_MODE REPMGR_NODE_TYPE',
    "the part that a service plays, in Bitnami's images",
  ],
  ['TSX_DISABLE_CACHE', 'set by Ordeal for a simulated program that uses tsx'],
  ['TZ', 'the time zone of a simulated server'],
];
