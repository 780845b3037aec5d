// From a cell of a campaign to its run or its hunt, by the same code as that of `ordeal run` and
// `ordeal hunt`.

import { assert, UsageError } from '../../base/errors.ts';
import { type CellDraft, DRAWN } from '../../campaign/drafts.ts';
import type { FileSettings } from '../../campaign/file-types.ts';
import { firstSeedOf } from '../../campaign/hunt.ts';
import type { CellWork, PlanContext } from '../../campaign/plan.ts';
import { borne } from '../../faults/assumptions.ts';
import { NO_NEMESIS } from '../../registry/named.ts';
import type { Registry } from '../../registry/registry.ts';
import { runDefaults } from '../../run/defaults.ts';
import type { Capabilities, Capability } from '../../runtime/types.ts';
import type { System } from '../../system/system.ts';
import { readOptions } from '../command.ts';
import { planHunt } from '../run/hunt.ts';
import { runOptions } from '../run/options.ts';
import { chooseParts, makeSpec } from '../run/spec.ts';

/** What plans are made with. */
export function planContext(version: string, registry: Registry): PlanContext {
  const workOf = (draft: CellDraft): CellWork => workOfCell(draft, registry);
  const defaultNemesis = (system: System) => borne(runDefaults.nemesis, system, {});
  return { version, registry, defaultNemesis, workOf };
}

function workOfCell(draft: CellDraft, registry: Registry): CellWork {
  const { system, workload, nemesis, runtime, seed, bugs, settings, huntMs } = draft;
  if (runtime !== 'sim' && settings.world === 'swarm') {
    const hint = 'give it to simulated cells alone, by an override or a matrix of their own';
    throw new UsageError({ message: `world swarm needs virtual time, not ${runtime}`, hint });
  }
  const isDrawn = (name?: string): boolean => huntMs !== null && name === DRAWN;
  const options = readOptions(runOptions, {
    ...settingTexts(settings),
    runtime,
    ...(isDrawn(workload) ? {} : { workload }),
    ...(isDrawn(nemesis[0]) ? {} : { nemesis: nemesis.join(',') || NO_NEMESIS }),
    seed: String(seed),
    ...(bugs.length === 0 ? {} : { bug: bugs.join(',') }),
    ...(runtime === 'sim' && settings.world !== undefined ? { world: settings.world } : {}),
  });
  const around = { runtime, capabilities: unasked, plan: null, drawSeed };
  if (huntMs === null) {
    return { spec: makeSpec(chooseParts(system, options, registry), options, around).spec };
  }
  if (settings.world === 'calm' || !Number.isSafeInteger(firstSeedOf({ seed: seed + 1 }))) {
    const what = settings.world === 'calm' ? 'world calm' : `seed ${seed}`;
    const hint =
      'each of its runs draws a world, and takes a seed: leave world out, give a small seed';
    throw new UsageError({ message: `${what} does not go with a hunt`, hint });
  }
  const { spec, open } = planHunt(system, options, registry, around).first;
  return { spec, hunt: { timeMs: huntMs, open } };
}

/** As they would be typed after the flags of the same names. */
function settingTexts(settings: FileSettings): Record<string, string> {
  const { world: _world, expect: _expect, bugs: _bugs, ...typed } = settings;
  return Object.fromEntries(Object.entries(typed).map(([key, value]) => [key, String(value)]));
}

/** A plan is the same on every machine, so nothing in it may depend on what this one can do. */
const nobodyAsked: Capability = {
  available: false,
  reason: 'a plan asks no runtime',
  remedy: 'name the nemeses',
};
const unasked: Capabilities = {
  kill: nobodyAsked,
  pause: nobodyAsked,
  'cut-links': nobodyAsked,
  'lose-messages': nobodyAsked,
  'skew-clock-offset': nobodyAsked,
  'skew-clock-rate': nobodyAsked,
};

function drawSeed(): number {
  assert(false, 'every cell has a seed of its own');
}
