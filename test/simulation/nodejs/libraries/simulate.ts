// Simulates one scenario for each given seed, and prints the outcomes as JSON. It is a script, so that
// a test can choose the version of Node.js, and survives a crash in native code.

import { join } from 'node:path';
import {
  programNode,
  type SimulatedServers,
  simulateServers,
} from '../../../support/simulated-servers.ts';

const [name = '', ...seeds] = process.argv.slice(2);
const file = join(import.meta.dirname, name);

async function disturbServer({ cluster, sleep }: SimulatedServers): Promise<void> {
  cluster.spawnClient({ file, args: [], env: {}, cwd: '/' });
  for (const fault of ['pause', 'resume', 'kill', 'restart'] as const) {
    await sleep(2_200);
    await cluster.processes[fault]('server');
  }
  await sleep(8_000);
}

const outcomes = [];
for (const seed of seeds.map(Number)) {
  const n1 = programNode(file, {}, ['/data/db']);
  const { lines, exits, failures, cluster } = await (name === 'grpc.mjs'
    ? simulateServers({ server: file, n1 }, disturbServer, { seed })
    : simulateServers({ n1 }, undefined, { seed }));
  outcomes.push({
    lines: lines('n1'),
    clients: lines('clients'),
    exits: exits.map(({ reason }) => reason.split(':')[0]),
    problems: [...failures.map(String), ...cluster.refusals.list()],
  });
}
console.log(JSON.stringify(outcomes));
