// Simulates the programs of this folder. As a script, it prints the output of all of them as JSON,
// so that a test can run the simulator on another version of Node.js.

import { fileURLToPath } from 'node:url';
import { programNode, simulateServers } from '../../../support/simulated-servers.ts';

export function pathOf(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}

export async function simulate(name: string, seed = 1): Promise<string[]> {
  const n1 = programNode(pathOf(name), {}, ['/data/db']);
  const { lines, failures } = await simulateServers({ n1 }, undefined, { seed });
  return [...lines('n1'), ...failures.map(String)];
}

if (process.argv[1] === pathOf('simulate.ts')) {
  const main = await simulate('main.mjs');
  const refused = await simulate('refused.mjs');
  const leaks = [];
  for (const seed of [1, 1, 2]) leaks.push(await simulate('leaks.mjs', seed));
  console.log(JSON.stringify({ main, refused, leaks }));
}
