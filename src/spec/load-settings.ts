// Chooses the rate, the timeout and the length of a run, and which of them the run adapts to its system.

import { OBSERVE_PROGRESS } from '../../checkers/rules/rule.ts';
import { areDefaultNemeses, runDefaults } from '../run/defaults.ts';
import type { DerivedSetting, RunSpec } from '../run/types.ts';
import type { Capabilities } from '../runtime/types.ts';
import { declaresReplication } from '../system/replication.ts';
import type { Chosen } from './choose-parts.ts';
import type { SpecSettings } from './request.ts';

type SuppliedLoad = Pick<SpecSettings, DerivedSetting | 'concurrency' | 'timeLimitMs'>;

const DERIVED_SETTINGS: readonly DerivedSetting[] = ['rate', 'operationTimeoutMs'];

/** The request wins over a finding or planted bug, and these win over the config. */
export function suppliedLoad({ request, inherited, system: { load = {} } }: Chosen): SuppliedLoad {
  return {
    rate: request.rate === undefined ? (inherited.rate ?? load.rate) : request.rate,
    concurrency: request.concurrency ?? inherited.concurrency ?? load.concurrency,
    timeLimitMs: request.timeLimitMs ?? inherited.timeLimitMs ?? load.timeLimitMs,
    operationTimeoutMs:
      request.operationTimeoutMs ?? inherited.operationTimeoutMs ?? load.operationTimeoutMs,
  };
}

/** `mayAdapt` is false in a swarm, which samples the settings instead. */
export function paceOf(
  chosen: Chosen,
  mayAdapt: boolean,
): Pick<RunSpec, DerivedSetting | 'toDerive' | 'rehearsalTimeoutMs'> {
  const supplied = suppliedLoad(chosen);
  const { rate = runDefaults.rate, operationTimeoutMs = runDefaults.operationTimeoutMs } = supplied;
  const hasRehearsal = OBSERVE_PROGRESS in chosen.workload.operations && rate !== 0;
  const toDerive =
    mayAdapt && hasRehearsal ? DERIVED_SETTINGS.filter((name) => supplied[name] === undefined) : [];
  const { rehearsalTimeoutMs } = runDefaults;
  return {
    rate,
    operationTimeoutMs,
    ...(toDerive.length > 0 && { toDerive }),
    ...(toDerive.includes('operationTimeoutMs') && { rehearsalTimeoutMs }),
  };
}

export function lengthOf(
  chosen: Chosen,
  mayAdapt: boolean,
  capabilities: Capabilities | null,
): Pick<RunSpec, 'timeLimitMs' | 'baseTimeLimitMs' | 'coversFaults'> {
  const { system, request, finding, nodes, nemeses } = chosen;
  const supplied = suppliedLoad(chosen);
  if (supplied.timeLimitMs !== undefined) return { timeLimitMs: supplied.timeLimitMs };
  const isApplication = system.recovery?.isApplication === true;
  const isLonger = isApplication && request.nemesis === undefined && request.plan === undefined;
  const { applicationTimeLimitMs: longerMs } = runDefaults;
  const timeLimitMs = isLonger ? longerMs : runDefaults.timeLimitMs;
  const hasFixedPlan = (request.plan ?? request.nemesisIntervalMs ?? finding) !== null;
  if (!mayAdapt || hasFixedPlan || request.likeMaelstrom || nemeses?.length === 0)
    return { timeLimitMs };
  // The command that reproduces a default run names its nemeses.
  const coversFaults =
    isApplication &&
    supplied.rate !== 0 &&
    (nemeses === null || areDefaultNemeses(nemeses, capabilities, chosen));
  if (coversFaults) return { timeLimitMs: longerMs, baseTimeLimitMs: longerMs, coversFaults };
  const isStore = system.recovery !== undefined && !isApplication;
  const mayHaveOpening =
    (isStore || system.reportsRoles === true || declaresReplication(system)) && nodes > 1;
  return { timeLimitMs, ...(mayHaveOpening && { baseTimeLimitMs: timeLimitMs }) };
}
