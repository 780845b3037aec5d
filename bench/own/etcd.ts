// Whether Ordeal tells etcd's good settings from its bad ones, as the definition that comes with
// Ordeal has them: reads that are linearizable must stay valid under partitions, kills and pauses
// of followers, and those that a node answers by itself must be found out under partitions. Leaders
// are not paused: 3.4.23 has a known fault there (etcd#20418).
//
//   npx tsx bench/own/etcd.ts [--runtimes docker,process] [--runs 10] [--seconds 30] [--seed 1]
//
// Needs `npm run build`.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { findNemesis } from '../../nemeses/index.ts';
import { packageRoot } from '../../src/base/package-root.ts';
import { createRandom } from '../../src/base/random.ts';
import { planFaults } from '../../src/faults/plan/draw-plan.ts';
import { nodeNames } from '../../src/system/node-names.ts';

const { values: flags } = parseArgs({
  options: {
    runtimes: { type: 'string', default: 'docker,process' },
    runs: { type: 'string', default: '10' },
    seconds: { type: 'string', default: '30' },
    seed: { type: 'string', default: '1' },
  },
});
const [runs, seconds, first] = [flags.runs, flags.seconds, flags.seed].map(Number) as [
  number,
  number,
  number,
];
const folder = mkdtempSync(join(tmpdir(), 'ordeal-etcd-'));

/** Faults of all three kinds, of which pauses hit only who does not lead. */
function sparingLeaders(seed: number): string {
  const names = ['partition', 'kill', 'pause'];
  const plan = planFaults({
    random: createRandom(seed),
    nodes: nodeNames({ nodes: 3 }),
    timeLimitMs: seconds * 1_000,
    nemeses: names.flatMap((name) => findNemesis(name) ?? []),
  }).map((fault) =>
    fault.kind === 'pause' ? { ...fault, targets: { select: 'follower' as const } } : fault,
  );
  const path = join(folder, `plan-${seed}.json`);
  writeFileSync(path, JSON.stringify(plan));
  return path;
}

const settings = {
  linearizable: (seed: number) => ['--plan', sparingLeaders(seed)],
  serializable: () => [
    ...['--nemesis', 'partition', '--option', 'reads=serializable', '--stop-on-violation'],
  ],
};

async function judge(runtime: string, words: readonly string[], seed: number): Promise<string> {
  const all = [
    ...['run', 'etcd', '--runtime', runtime, '--time-limit', `${seconds}s`, '--seed', `${seed}`],
    ...['--out', folder, '--json', ...words],
  ];
  const entry = join(packageRoot(), 'bin/ordeal.mjs');
  const { stdout, stderr } = await execa(process.execPath, [entry, ...all], { reject: false });
  try {
    const { verdict, doubts } = JSON.parse(stdout).results;
    const [doubt] = doubts as readonly { readonly text: string }[];
    return verdict === 'unknown' ? `unknown: ${doubt?.text}` : verdict;
  } catch {
    return `error: ${stderr.trim().split('\n').at(-1)}`;
  }
}

for (const runtime of flags.runtimes.split(',')) {
  for (const [reads, wordsOf] of Object.entries(settings)) {
    const verdicts: string[] = [];
    for (let seed = first; seed < first + runs; seed++) {
      verdicts.push(await judge(runtime, wordsOf(seed), seed));
      process.stderr.write(`${runtime} ${reads} seed ${seed}: ${verdicts.at(-1)}\n`);
    }
    const counts = ['valid', 'invalid'].map(
      (verdict) => `${verdicts.filter((one) => one === verdict).length} ${verdict}`,
    );
    process.stdout.write(`${runtime}, ${reads} reads: ${counts.join(', ')} of ${runs}\n`);
  }
}
rmSync(folder, { recursive: true, force: true });
