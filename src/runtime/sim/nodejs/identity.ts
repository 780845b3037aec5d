// The user, process ids and default environment that a program would have in a real runtime.

import type { ServerProcess } from '../../implementation.ts';
import { accountOf } from './accounts.ts';
import type { ContainerView, ProcessIdentity } from './types.ts';

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** The threads of the container runtime have used the ids between 1 and this one. */
const FIRST_CHILD_PID = 7;
/** The threads of a parent that runs on Node.js use ids too. */
const NODE_THREADS = 10;
const RUNS_ON_NODE = /^(npm|npx|yarn|pnpm|tsx)$/;

/** Outside a container, each start has another pid. */
export function localIdentity(entropy: number): ProcessIdentity {
  const account = accountOf('node');
  return {
    account,
    pid: 10_000 + (entropy % 90_000),
    parents: [{ name: 'init', pid: 1 }],
    env: { PATH, HOME: account.homedir },
  };
}

/** Undefined for a command of this machine, which never runs in a container. */
export function containerIdentity(
  { sources, user, container }: ServerProcess,
  view: ContainerView | undefined,
  hostname: string,
): ProcessIdentity | undefined {
  const isNodeProgram = sources.some(({ kind }) => kind === 'node');
  if (view === undefined && !isNodeProgram) return undefined;
  // The Docker runtime gives a `nodeProgram` an init process.
  const hasInit = container?.hasInit ?? isNodeProgram;
  let pid = 1;
  const parents = [...(hasInit ? ['init'] : []), ...(view?.parents ?? [])].map((name) => {
    const parent = { name, pid };
    pid = Math.max(pid + 1, FIRST_CHILD_PID) + (RUNS_ON_NODE.test(name) ? NODE_THREADS : 0);
    return parent;
  });
  const account = accountOf(user ?? view?.user ?? 'root');
  const env = {
    PATH,
    HOSTNAME: hostname,
    NODE_VERSION: process.versions.node,
    HOME: account.homedir,
  };
  return { account, pid, parents, env };
}
