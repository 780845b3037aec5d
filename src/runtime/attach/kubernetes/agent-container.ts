// The ephemeral container for Ordeal's agent. Its main process is a watchdog that needs no
// connection to Ordeal: when the lease file stops changing, it removes all rules and exits.

export const AGENT_PREFIX = 'ordeal-agent-';
export const LEASE_MS = 30_000;
/** A tenth of the lease, so that a few late renewals do not end it. */
export const RENEW_MS = 3_000;
/** Matches the reason of a waiting container that cannot start. */
export const START_FAILURE: RegExp = /Err|BackOff|Invalid/;
export const IMAGE_HINT =
  'check agentImage in the config; see "The agent image" in docs/reference/attach-kubernetes.md';
/** As the content of the lease file, it ends the lease at once. */
export const RELEASED = 'released';

/** The agent counts against the pod's memory limit, and V8 would size its heap for the machine. */
export const NODE: readonly string[] = [
  'node',
  '--max-semi-space-size=1',
  '--max-old-space-size=64',
  '--v8-pool-size=1',
];

export const FILES = {
  lease: '/tmp/ordeal-lease',
  agent: '/tmp/ordeal-agent.mjs',
  pid: '/tmp/ordeal-agent.pid',
  /** Exists if any root queueing discipline of the pod is Ordeal's. */
  shaping: '/tmp/ordeal-shaping',
} as const;

/** Source of a function that turns the output of iptables-save into the removal of Ordeal's rules. */
export const REMOVAL_SOURCE: string = String.raw`(saved) => saved.split(/^(?=\*)/m).flatMap((table) => {
  const chains = table.match(/(?<=^:)ordeal(-\S+)?(?= )/gm);
  if (chains === null) return [];
  const jumps = table.match(/(?<=^-A )[A-Z]+ .*-j ordeal(-\S+)?$/gm) ?? [];
  const each = (flag, all) => all.map((one) => flag + ' ' + one);
  return [table.split('\n')[0], ...each('-D', jumps), ...each('-F', chains), ...each('-X', chains), 'COMMIT\n'];
}).join('\n')`;

// The abstract socket is a lock on the pod's network, so that no watchdog removes the rules of
// another run. SIGTERM means that the pod is being deleted, and its rules go with it.
const WATCHDOG = String.raw`
const fs = require('node:fs');
const { spawnSync } = require('node:child_process');
const removal = ${REMOVAL_SOURCE};
const run = (line, input) => {
  const [tool, ...words] = line.split(' ');
  const env = { PATH: process.env.PATH + ':/usr/sbin:/sbin' };
  return spawnSync(tool, words, { input, env, encoding: 'utf8', timeout: 10000 });
};
const heal = () => {
  let isHealed = true;
  for (const tool of process.getuid() === 0 ? ['iptables-nft', 'iptables-legacy'] : []) {
    const saved = run(tool + '-save');
    const rules = removal(saved.stdout ?? '');
    if (saved.signal || (rules && run(tool + '-restore --noflush', rules).status !== 0)) isHealed = false;
  }
  if (!fs.existsSync('${FILES.shaping}')) return isHealed;
  for (const device of ['eth0', 'lo']) run('tc qdisc del dev ' + device + ' root');
  return isHealed && !/htb 1: dev (eth0|lo) /.test(run('tc qdisc show').stdout);
};
process.on('SIGTERM', () => process.exit(143));
require('node:net').createServer().listen('\0ordeal-' + process.argv[1], () => {
  heal();
  let lease = '';
  let renewed = process.uptime();
  fs.writeFileSync('${FILES.lease}', lease);
  setInterval(() => {
    const text = fs.readFileSync('${FILES.lease}', 'utf8');
    if (text !== lease) [lease, renewed] = [text, process.uptime()];
    if (lease !== '${RELEASED}' && process.uptime() - renewed < ${LEASE_MS / 1_000}) return;
    try { process.kill(JSON.parse(fs.readFileSync('${FILES.pid}', 'utf8')), 'SIGKILL'); } catch {}
    process.exit(heal() || heal() ? 0 : 1);
  }, 250);
});`;

/** Reads the agent's bundle from stdin, and runs it once the watchdog is ready. */
export function loaderCommand(bytes: number): readonly string[] {
  const script = `
const fs = require('node:fs');
const code = Buffer.alloc(${bytes});
for (let at = 0; at < code.length; ) at += fs.readSync(0, code, at, code.length - at) || process.exit(1);
fs.writeFileSync('${FILES.agent}', code);
fs.writeFileSync('${FILES.pid}', String(process.pid));
const start = () => (fs.existsSync('${FILES.lease}') ? import(${JSON.stringify(FILES.agent)}) : setTimeout(start, 20));
start();`;
  return [...NODE, '-e', script];
}

/** Runs that bundle as a tunnel, as soon as the loader has stored it. */
export const TUNNEL_COMMAND: readonly string[] = [
  ...NODE,
  '-e',
  `const start = () => (require('node:fs').existsSync('${FILES.pid}') ? import(${JSON.stringify(FILES.agent)}) : setTimeout(start, 20)); start();`,
  '--',
  '--tunnel',
];

/** It targets no other container, because it would end for good when that one restarts. */
export function agentContainer(
  name: string,
  image: string,
  podUid: string,
  changesNetwork: boolean,
): object {
  return {
    name,
    image,
    // By default, Kubernetes pulls a `latest` tag even if the image was loaded into the node.
    imagePullPolicy: 'IfNotPresent',
    command: [...NODE, '-e', WATCHDOG, podUid],
    securityContext: {
      runAsUser: changesNetwork ? 0 : 65_534,
      runAsNonRoot: !changesNetwork,
      allowPrivilegeEscalation: false,
      seccompProfile: { type: 'RuntimeDefault' },
      capabilities: { drop: ['ALL'], add: changesNetwork ? ['NET_ADMIN', 'NET_RAW'] : [] },
    },
  };
}
