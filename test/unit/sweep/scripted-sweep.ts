// A sweep whose runs have scripted results.

import { PointTable } from '../../../src/run/points/point-table.ts';
import { keyOf } from '../../../src/run/points/selection.ts';
import { watchGate } from '../../../src/sweep/gate/board.ts';
import { SweepState } from '../../../src/sweep/state.ts';
import { readSweep } from '../../../src/sweep/stored/stored-sweep.ts';
import { performRuns } from '../../../src/sweep/sweep.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const learned = { background: [], heads: [], merged: [], lagsMs: {}, periodMs: 0, startMs: 0 };
export const INVALID = {
  verdict: 'invalid',
  checkers: { rule: { verdict: 'invalid', anomalies: [{ kind: 'bad', summary: '', ops: [] }] } },
};
export const unknown = (text, ...causes) => ({
  verdict: 'unknown',
  doubts: [{ code: 'no-recovery', text, causes }],
});
export const suspecting = (...ids) => [
  { signature: 'rule/bad', faults: ids.map((id) => `${id}:error`) },
];

/** Ids with the same first letter make the same call. */
function explore(exploration, ids, traits) {
  const table = new PointTable(exploration, 1);
  for (const id of ids) {
    const call = { from: 'app', to: 'db', name: `CALL ${id[0]}` };
    const point = { kind: 'calls', id, phase: 'action', call, path: [] };
    for (const effect of table.see({ point, effects: ['error'], ...traits[id] }))
      table.take({ point, effect });
  }
  const explored = {
    ...{ learned, hidden: [], notes: [], isComplete: true, points: table.seen },
    tried: Object.fromEntries(table.tried),
    missed: table.wanted('calls').map(keyOf),
  };
  return { plan: table.plan, explored };
}

/** `reached` lists the points of a run, and `outcome` gets those that had a fault. `traits` is by id. */
export async function sweep({
  reached = () => ['a', 'b', 'c'],
  outcome = () => ({}),
  traits = {},
  executeEvents,
  clock,
  observer = {},
  ...settings
} = {}) {
  let number = 0;
  const execute = async ({ planned: { spec }, snapshot }, observer) => {
    if (executeEvents && !spec.exploration) return executeEvents({ planned: { spec } }, observer);
    number++;
    const { plan, explored } = spec.exploration
      ? explore(spec.exploration, reached(number), traits)
      : spec;
    const ids = plan.map(({ params }) => params.point.id);
    const announce = (changes) => observer.explored({ ...explored, suspicions: [], ...changes });
    const {
      suspicions = [],
      early = [],
      ops = [],
      withdrawn = [],
      explored: reported,
      tlsServer,
      wasDecrypting,
      ...changes
    } = (await outcome(ids, { number, isAlone: !explored, spec, snapshot, announce })) || {};
    if (explored) observer.explored?.({ ...explored, suspicions: early, tlsServer, wasDecrypting });
    for (const { id, params } of plan)
      if (withdrawn.includes(keyOf(params))) delete explored.tried[id];
    observer.op?.({ type: 'ok', process: 0, index: 0 });
    for (const op of ops) observer.op(op);
    const faults = plan.map(({ id, kind, params }) => ({
      id,
      kind,
      resolved: params,
      evidence: {},
    }));
    const checkers = { list: { verdict: 'valid' }, recovery: { verdict: 'valid' } };
    const results = { verdict: 'valid', checkers, doubts: [], phasesNs: { main: 0 }, faults };
    return {
      results: {
        ...results,
        explored: explored && { ...explored, suspicions, ...reported },
        ...changes,
      },
    };
  };
  const directory = temporaryFolder('sweep');
  const planned = {
    ...{ execute, directory, kinds: ['calls'], selection: {}, notes: [], stored: null },
    ...{ jobs: 1, timeLimitMs: 1e9, fingerprint: '', runtime: { name: 'sim' } },
    planned: { spec: { system: 'app', runtime: 'sim', seed: 1 } },
    signal: new AbortController().signal,
  };
  const announced = [];
  const activities = [];
  const progress = [];
  const state = new SweepState(
    {
      ...planned,
      ...settings,
      chosen: {
        ...{ request: {}, workload: { operations: {} }, ...settings.chosen },
        system: { implementation: { kind: 'server' }, ...settings.chosen?.system },
      },
    },
    {
      warning: (text) => announced.push(text),
      plan: (text) => announced.push(text),
      levels: observer.levels,
      suspect: (text) => activities.push(text),
      progress: ({ activity, tried, total }) => {
        activities.push(activity);
        progress.push(`${tried}/${total} ${activity}`);
      },
    },
    clock,
  );
  await performRuns(state, watchGate(state, observer));
  if (state.failure !== null) throw state.failure.error;
  state.save(true);
  const results = readSweep(directory);
  const statuses = results.points.map(({ point, trials }) => [point.id, trials.error]);
  return {
    ...results,
    directory,
    announced,
    activities,
    progress,
    ...Object.fromEntries(statuses),
  };
}
