// The declared moments at which a generated plan aims, and those that a run left untested.

import type { FaultPlan } from '../../runtime/faults.ts';
import type { Moment, System } from '../../system/system.ts';
import type { FaultRecord } from '../fault-record.ts';
import type { PlanSettings } from './settings.ts';

export type MomentSpec = Partial<Pick<PlanSettings, 'runtime' | 'finding'>>;

interface MomentWarning {
  readonly code: 'moment-untested';
  readonly text: string;
  readonly subject: string;
}

/** The names of the moments that get turns. */
export function momentsToAimAt(spec: MomentSpec, system: System): readonly string[] {
  return declared(spec, system)
    .filter((moment) => isObservable(moment, spec, system))
    .map(({ name }) => name);
}

/** One sentence for each moment at which no fault fired. `occurred` lacks unobservable moments. */
export function untestedMoments(
  spec: MomentSpec,
  system: System,
  run: {
    readonly plan: FaultPlan;
    readonly faults: readonly FaultRecord[];
    readonly occurred: Readonly<Record<string, boolean>>;
  },
): readonly MomentWarning[] {
  const reasonFor = ({ name, event }: Moment): string => {
    if (run.occurred[name] === undefined)
      return `the ${spec.runtime} runtime cannot observe "${event}"`;
    if (!run.occurred[name]) return `"${event}" was not observed`;
    return run.plan.some(({ moment }) => moment === name)
      ? 'it did not occur while a fault was armed; set a longer --time-limit'
      : 'the plan had no room for one; set a longer --time-limit, or use --nemesis kill';
  };
  return declared(spec, system)
    .filter(({ name }) => run.faults.every(({ hit }) => hit?.moment !== name))
    .map((moment) => ({
      code: 'moment-untested',
      text: `no fault was injected at the moment ${moment.name}: ${reasonFor(moment)}`,
      subject: moment.name,
    }));
}

/** Findings, and the seeds of bundled systems, are known to reproduce with their plans. */
function declared({ finding }: MomentSpec, { recovery, moments = [] }: System): readonly Moment[] {
  return recovery === undefined || finding !== undefined ? [] : moments;
}

/** Predicts `Observation.next`, because the plan precedes the cluster. */
function isObservable({ event }: Moment, { runtime }: MomentSpec, system: System): boolean {
  if (runtime === 'sim' || event.startsWith('logs ')) return true;
  const hasServers = system.disks?.fileSystem !== undefined;
  return event !== 'syncs' && runtime === 'process' && !hasServers;
}
