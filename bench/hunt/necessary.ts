// Checks that the fault named by `ordeal explain` is necessary, without using the code of `explain`.
// `npm run build && npx tsx bench/hunt/necessary.ts FILE` writes one row for each planted bug, and
// resumes after the last row of FILE.
//
// Selection: the first planted bug of each system, then the second of each, and so on, until there
// are 20. A bug qualifies with the first of seeds 1 to 8 whose 8 s run has at least two faults and a
// violation that clients observe, and has no violation without faults.

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { packageRoot } from '../../src/base/package-root.ts';
import type { Op } from '../../src/history/types.ts';
import { bundled } from '../../src/registry/registry.ts';
import type { Finding } from '../../src/report/failure/anomaly-details.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import type { Origin } from '../../src/run/findings/origin.ts';
import { readStoredPlan } from '../../src/run/stored/stored-run.ts';
import type { RunSpec } from '../../src/run/types.ts';
import { specOfBug } from '../../src/search/selftest.ts';
import { simulate } from '../../src/search/simulate.ts';
import type { PlantedBug, System } from '../../src/system/system.ts';
import { storeRows } from '../support/rows.ts';
import { wordsOf } from '../support/words.ts';

const BUGS = 20;
const SEEDS = 8;
const TIME_LIMIT_MS = 8_000;
/** A light load, because each analysis simulates up to 300 branches. */
const RATE = 30;

/** `same`: an anomaly of the same kind and key, within a second. `similar`: only of the same kind. */
type Outcome = 'same' | 'similar' | 'gone';

interface Row {
  readonly system: string;
  readonly bug: string;
  readonly seed: number;
  readonly named: string | null;
  readonly causes: readonly string[];
  /** The outcome of the run without each fault. */
  readonly without: Readonly<Record<string, Outcome>>;
}

const [file = ''] = wordsOf('FILE');
const rows: Row[] = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).rows : [];
const candidates = [...bundled.systems.values()]
  .flatMap((system) => system.bugs.map((bug, place) => ({ system, bug, place })))
  .sort((a, b) => a.place - b.place);
const last = candidates.findIndex(
  ({ system, bug }) => system.name === rows.at(-1)?.system && bug.name === rows.at(-1)?.bug,
);
for (const { system, bug } of candidates.slice(last + 1)) {
  if (rows.length === BUGS) break;
  const spec = await qualifyingRun(system, bug);
  if (spec === null) continue;
  rows.push({ system: system.name, bug: bug.name, seed: spec.seed, ...(await measure(spec)) });
  storeRows(file, {}, rows);
  process.stdout.write(`${JSON.stringify(rows.at(-1))}\n`);
}
const outcomes = rows.flatMap(({ named, without }) => (named === null ? [] : [without[named]]));
const ambiguous = rows.filter(
  ({ named, without }) =>
    named !== null && Object.keys(without).some((id) => id !== named && without[id] !== 'same'),
);
process.stdout.write(`no fault named: ${rows.length - outcomes.length} of ${rows.length}
necessary: ${outcomes.filter((each) => each !== 'same').length} of ${outcomes.length}
no anomaly of that kind remains: ${outcomes.filter((each) => each === 'gone').length}
removing another fault also removes the violation: ${ambiguous.length}\n`);

async function qualifyingRun(system: System, bug: PlantedBug): Promise<RunSpec | null> {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const declared = specOfBug(usualSpec(system, 'sim', seed), bug);
    const spec = { ...declared, timeLimitMs: TIME_LIMIT_MS, rate: RATE, invariants: false };
    const { results } = await simulate(spec, { registry: bundled });
    if (results.faults.length === 0) return null;
    if (results.verdict !== 'invalid' || results.faults.length < 2) continue;
    const calm = await simulate({ ...spec, plan: [] }, { registry: bundled });
    return calm.results.verdict === 'invalid' ? null : spec;
  }
  return null;
}

async function measure(spec: RunSpec): Promise<Pick<Row, 'named' | 'causes' | 'without'>> {
  const directory = mkdtempSync(join(tmpdir(), 'ordeal-necessary-'));
  try {
    const original = await record(spec, { directory });
    const words = [
      join(packageRoot(), 'dist/cli.mjs'),
      'explain',
      directory,
      '--jobs',
      '1',
      '--json',
    ];
    const { stdout, stderr } = await execa(process.execPath, words, { reject: false });
    const { origin, account }: { origin?: Origin; account: { finding: Finding } } =
      JSON.parse(stdout);
    if (!origin) throw new Error(`explain found no origin for ${spec.system}: ${stderr}`);
    const { checker, anomaly } = account.finding;
    const plan = readStoredPlan(directory) ?? [];
    const without: Record<string, Outcome> = {};
    for (const fault of plan) {
      const variant = await record({ ...spec, plan: plan.filter((each) => each !== fault) });
      const result = variant.results.checkers[checker];
      const anomalies = result?.verdict === 'invalid' ? result.anomalies : [];
      const similar = anomalies.filter(({ kind }) => kind === anomaly.kind);
      const isSame = similar.some(
        (each) =>
          each.key === anomaly.key &&
          Math.abs(variant.timeOf(each) - original.timeOf(anomaly)) <= 1e9,
      );
      without[fault.id] = isSame ? 'same' : similar.length > 0 ? 'similar' : 'gone';
    }
    const [named = null] = origin.causes.flatMap(({ what }) =>
      what.kind === 'fault' ? [what.id] : [],
    );
    return { named, causes: origin.causes.map(({ what }) => what.kind), without };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

async function record(spec: RunSpec, options: { readonly directory?: string } = {}) {
  const history: Op[] = [];
  const observer = { op: (op: Op): void => void history.push(op) };
  const { results } = await simulate(spec, { ...options, registry: bundled, observer });
  const timeOf = ({ ops }: Finding['anomaly']): number => history[ops.at(-1) ?? -1]?.time ?? 0;
  return { results, timeOf };
}
