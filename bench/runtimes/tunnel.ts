// Operations per second through the tunnel and over a direct connection, in alternating runs of
// `ordeal run` on a local engine. Redis is the worst case: the system itself costs almost nothing.
//
//   npx tsx bench/runtimes/tunnel.ts [--repeats 3] [--json FILE]

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execaNode } from 'execa';
import type { RunResults } from '../../src/results/run.ts';
import { type Figure, report } from '../support/measure.ts';

const SYSTEMS = ['raft-kv --nodes 3', 'redis --nodes 1 --workload set'].flatMap((system) =>
  [10, 50].map((clients) => `${system} --concurrency ${clients}`),
);
const SETTINGS = '--runtime docker --nemesis none --rate unlimited --time-limit 6s --seed 1 --json';

const { values: flags } = parseArgs({
  options: { repeats: { type: 'string', default: '3' }, json: { type: 'string' } },
});

async function rateOf(system: string, tunnel: '0' | '1'): Promise<number> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
  try {
    const words = ['run', ...`${system} ${SETTINGS}`.split(' '), '--out', out];
    const { stdout } = await execaNode('bin/ordeal.mjs', words, {
      env: { ORDEAL_TUNNEL: tunnel },
      nodeOptions: [],
    });
    const { operations, phasesNs } = JSON.parse(stdout).results as RunResults;
    return operations.invoked / (((phasesNs.heal ?? 0) - (phasesNs.main ?? 0)) / 1e9);
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

const figures: Figure[] = [];
for (const system of SYSTEMS) {
  const pairs: { readonly direct: number; readonly tunnel: number }[] = [];
  for (let turn = 0; turn < Number(flags.repeats); turn++) {
    pairs.push({ direct: await rateOf(system, '0'), tunnel: await rateOf(system, '1') });
  }
  figures.push(
    { name: `${system}, direct`, unit: '1/s', values: pairs.map(({ direct }) => direct) },
    { name: `${system}, tunnel`, unit: '1/s', values: pairs.map(({ tunnel }) => tunnel) },
    { name: `${system}, ratio`, unit: '', values: pairs.map((one) => one.tunnel / one.direct) },
  );
}
report('tunnel', figures, flags.json ?? null);
