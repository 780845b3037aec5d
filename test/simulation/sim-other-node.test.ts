// One seed has one history on every supported release of Node.js.

import { execa } from 'execa';
import { expect, test } from 'vitest';
import { otherNodeBinaries } from '../support/node-binaries.ts';
import { nightlyRows } from '../support/tiers.ts';

/** What a script prints in a process of its own. */
async function printed(node: string, script: string, ...words: string[]): Promise<string> {
  const path = new URL(`./support/${script}`, import.meta.url).pathname;
  return (await execa(node, ['--import', 'tsx', path, ...words])).stdout;
}

test.each(otherNodeBinaries)('%s gives the same histories, byte for byte', async (other) => {
  expect((await execa(other, ['--version'])).stdout).not.toBe(process.version);
  for (const roughness of [...nightlyRows('calm'), 'swarm']) {
    const here = await printed(process.execPath, 'print-history.ts', '5', roughness);
    const there = await printed(other, 'print-history.ts', '5', roughness);
    expect(here.split('\n').length).toBeGreaterThan(500);
    expect(there).toBe(here);
  }
  const trace = await printed(process.execPath, 'print-trace.ts', 'gossip', '7');
  expect(await printed(other, 'print-trace.ts', 'gossip', '7')).toBe(trace);
  // And what leaks is caught across versions too.
  const leaky = await printed(process.execPath, 'print-trace.ts', 'leaky', '7');
  expect(await printed(other, 'print-trace.ts', 'leaky', '7')).not.toBe(leaky);
});
