// The recall of the simulated gate on mechanical mutants of the bundled systems, without invariants.
// A mutant counts if it passes without faults, and a gate or a hunt shows harm to a client.
//
//   npx tsx bench/mutants/recall.ts development|unseen [--checkout FOLDER] [--counted] [--seed N]
//
// It stores each mutant's result in the half's file, so the runs without faults and the hunts happen once.
// --checkout gates with another version of Ordeal. --counted skips the mutants that have shown no harm.

import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import pLimit from 'p-limit';
import { packageRoot } from '../../src/base/package-root.ts';
import { bundled } from '../../src/registry/registry.ts';
import { BUNDLED } from '../support/bundled-gates.ts';
import { wholeNumber } from '../support/words.ts';
import { counts, FAILS_WITHOUT_FAULTS, HALVES, type Half, NO_HARM, pathOf } from './halves.ts';
import { type Ending, MutantBuild } from './mutant-build.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: packageRoot() },
    counted: { type: 'boolean' },
    seed: { type: 'string', default: '1' },
  },
});
const name = HALVES.find((each) => each === positionals.join());
if (name === undefined) throw new Error(`expected ${HALVES.join(' or ')}, got "${positionals}"`);
const seed = wholeNumber(values.seed);
const half: Half = JSON.parse(readFileSync(pathOf(name), 'utf8'));
const { mutants } = half;
const gates = new Map<string, Ending>();
const build = new MutantBuild(resolve(values.checkout));
const ids = Object.keys(mutants).filter((id) => !values.counted || counts(mutants[id]));
try {
  await build.build();
  await checkControls();
  await pLimit(availableParallelism()).map(ids, measure);
} finally {
  build.remove();
}
for (const system of BUNDLED) summarize(system, (id) => build.systemOf(id) === system);
summarize('all', () => true);

/** A gate or a hunt that fails for the correct system would fail for every mutant. */
async function checkControls(): Promise<void> {
  const willHunt = ids.some((id) => mutants[id] === null);
  for (const system of BUNDLED) {
    for (const command of [gateOf(system), ...(willHunt ? [huntOf(system)] : [])]) {
      const { status, cause } = await build.run(null, command);
      if (status !== 'valid') throw new Error(`${command} is ${status} without a mutant: ${cause}`);
    }
  }
}

function gateOf(system: string): string {
  return `sweep ${system} --runtime sim --level scenarios --bail --seed ${seed}`;
}

function huntOf(system: string): string {
  return `hunt ${system} --budget 12s --bail --seed 1`;
}

async function measure(id: string): Promise<void> {
  const system = build.systemOf(id);
  if (system === undefined) return console.log(`not in the source  ${id}`);
  if (mutants[id] === FAILS_WITHOUT_FAULTS) return;
  if (mutants[id] === null && !(await passesWithoutFaults(id, system)))
    return store(id, FAILS_WITHOUT_FAULTS);
  const gate = await build.run(id, gateOf(system));
  gates.set(id, gate);
  if (gate.showsHarm && !counts(mutants[id])) store(id, `gate: ${gate.cause}`);
  if (mutants[id] === null) {
    const hunt = await build.run(id, huntOf(system));
    store(id, hunt.showsHarm ? `hunt: ${hunt.cause}` : NO_HARM);
  }
  if (counts(mutants[id]) || gate.status !== 'valid')
    console.log(`${gate.status.padEnd(8)}${gate.cause}  [${mutants[id]}]  ${id}`);
}

/** With each workload of the gate, because a mutant that any of them exposes needs no fault. */
async function passesWithoutFaults(id: string, system: string): Promise<boolean> {
  for (const workload of bundled.systems.get(system)?.gateWorkloads ?? []) {
    const flags = `--runtime sim --workload ${workload} --nemesis none --liveness none --seed 1`;
    if ((await build.run(id, `run ${system} ${flags}`)).status !== 'valid') return false;
  }
  return true;
}

function store(id: string, result: string): void {
  mutants[id] = result;
  writeFileSync(pathOf(name as string), `${JSON.stringify(half, null, 2)}\n`);
}

/** A gate without a verdict has not stopped its mutant. */
function summarize(label: string, includes: (id: string) => boolean): void {
  const counted = [...gates].filter(([id]) => includes(id) && counts(mutants[id]));
  const count = (status: Ending['status']): number =>
    counted.filter(([, gate]) => gate.status === status).length;
  const [stopped, unknown] = [count('invalid') + count('unknown'), count('unknown')];
  console.log(
    `${label}: stopped ${stopped} of ${counted.length} (${unknown} as unknown); ${count('broken')} without a verdict`,
  );
}
