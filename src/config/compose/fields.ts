// What the fields of a service in a Compose file come to: docs/compose.md shows the same.

type Words = Readonly<Record<string, string>>;

/** What is done. */
export const FIELDS: Words = {
  image: 'what the engine has of that name, or pulls',
  build: 'by the engine: `context`, `dockerfile`, `args`, `target`',
  command: 'a text, taken apart as a shell would, or a list',
  entrypoint: 'likewise; it takes the place of the image’s own command too',
  environment: 'a map or a list; a name alone is passed on from here',
  env_file: 'one or several; `environment` goes before them',
  expose: 'ports that clients use',
  ports: 'the same; those of this machine are left out',
  volumes: 'named ones, new for each run; files and folders of the project with `:ro`; `tmpfs`',
  healthcheck: 'a run begins once all are content',
  depends_on: 'for the first start, with its conditions',
  user: 'whom it runs as',
  working_dir: 'where it begins',
  cap_add: 'all but those with which a node could undo its own partition',
  cap_drop: 'as it is said',
  ulimits: 'as they are said',
  tmpfs: 'folders in memory',
  hostname: 'what it calls itself; others reach it by the name of its service',
  networks: 'their `aliases`; all services share one network',
  secrets: 'from files',
  configs: 'from files',
  deploy: '`replicas`, and the limit of memory',
  scale: 'as `deploy.replicas`',
  profiles: 'those that `COMPOSE_PROFILES` names',
  mem_limit: 'a node that needs more is killed, and the run says so',
  stop_signal: 'for faults that ask a node to end by itself',
  stop_grace_period: 'after that it is killed',
};

/** What changes nothing for a test, and why. */
export const LEFT_OUT: Words = {
  container_name: 'runs have names of their own; others still reach it by this one',
  restart: 'a node that a fault has killed must stay down until it is started again',
  logging: 'what nodes say is kept with the run',
  labels: 'nobody reads them here',
  annotations: 'nobody reads them here',
  stdin_open: 'nobody types here',
  tty: 'nobody types here',
  pull_policy: 'an image is pulled where the engine has none of its name',
};

export const COULD_HEAL = 'a node could undo its own partition';
/** What cannot be done, and why. */
export const REFUSED: Words = {
  privileged: COULD_HEAL,
  network_mode: 'faults need a network of its own for every node',
  pid: 'faults need a node that is alone with its processes',
  devices: 'runs would share them',
  extends: 'write out what the service takes from elsewhere',
  links: 'services reach each other by their names',
};
