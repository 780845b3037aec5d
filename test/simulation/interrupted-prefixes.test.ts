// A run can be interrupted at any event, so no prefix of a correct history may be `invalid`.

import { expect, it } from 'vitest';
import { NO_MEASUREMENTS } from '../../src/check/history-results.ts';
import type { Op } from '../../src/history/types.ts';
import { createWork } from '../../src/run/clients/create-work.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { violationsOf } from '../../src/run/findings/signature.ts';
import { concludeHistory } from '../../src/run/judging/judge.ts';
import { systems } from '../../systems/index.ts';
import { partsOf, simulate } from '../support/bundled.ts';
import { firstOrAll } from '../support/tiers.ts';

const CUTS = 12;
const budget = { timeMsMax: 1, memoryBytesMax: 2 ** 30, now: () => 0 };
const doubts = [{ code: 'interrupted', text: 'the run was interrupted' }] as const;
const byWorkload = new Map(
  [...systems.values()].flatMap((system) =>
    system.workloads.map((name) => [name, system] as const),
  ),
);

it.each(firstOrAll([...byWorkload]))(
  'no prefix of a correct %s run is invalid',
  async (name, system) => {
    const spec = {
      ...usualSpec(system, 'sim', 1),
      workload: name,
      nemesis: ['pause'],
      timeLimitMs: 4_000,
      rate: 30,
    };
    const history: Op[] = [];
    const { results } = await simulate(spec, { observer: { op: (op) => void history.push(op) } });
    expect(violationsOf(results)).toEqual([]);
    const { workload } = partsOf(spec);
    const final = history.findLastIndex(({ time }) => time < (results.phasesNs.final ?? Infinity));
    const cuts = Array.from({ length: CUTS }, (_, step) => step / CUTS).flatMap((part) => [
      final * part,
      final + (history.length - final) * part,
    ]);
    const found = new Set<string>();
    for (const cut of new Set(cuts.map(Math.floor))) {
      const run = {
        ...{ spec, work: createWork(workload, spec), operations: workload.operations },
        ...{ plan: [], live: {}, measured: { ...NO_MEASUREMENTS, doubts } },
      };
      const partial = await concludeHistory(history.slice(0, cut), run, budget);
      for (const { signature } of violationsOf(partial)) found.add(signature);
    }
    expect([...found]).toEqual([]);
  },
);
