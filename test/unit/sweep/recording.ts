// Records the results of a real sweep's runs, and replays them in place of `executeRun`.

import { InterruptedError } from '../../../src/base/errors.ts';

/** Identifies what a sweep requested of a run, so that a replay notices a different schedule. */
function requestOf({ exploration, plan }): string {
  if (exploration === undefined) return JSON.stringify(plan.map(({ params }) => params));
  const { group, faultsMax, settled } = exploration;
  return JSON.stringify([group, faultsMax, settled.toSorted()]);
}

/** The parts of a sweep's results that a replay must reproduce. */
export function outcomeOf({ verdict, ending, reasons, checkers, violations, points, runs }) {
  return {
    ...{ verdict, ending, reasons, checkers, runs },
    violations: violations.map(({ text, isConfirmed }) => ({ text, isConfirmed })),
    statuses: Object.fromEntries(points.map(({ point, trials }) => [point.id, trials])),
  };
}

/** Adds each run to `runs`, with the events that the sweep observed during it. */
export function recorded(execute, runs: object[]) {
  return async (run, observer) => {
    const events = [];
    const entry = { request: requestOf(run.planned.spec), events, results: null };
    let index = 0;
    runs.push(entry);
    const outcome = await execute(run, {
      ...observer,
      op: (op) => {
        index = op.index;
        observer.op?.(op);
      },
      faultInjected: (fault, resolved) => {
        events.push(['op', { index }], ['faultInjected', { id: fault.id }, resolved]);
        observer.faultInjected?.(fault, resolved);
      },
      explored: (explored) => {
        events.push(['explored', structuredClone(explored)]);
        observer.explored?.(explored);
      },
    });
    const { nodes, reached, services, attempts, ...results } = outcome.results;
    entry.results = results;
    return outcome;
  };
}

/** A run without results was interrupted. */
export function replayed(runs: readonly object[], interrupt: () => void) {
  const left = [...runs];
  return async ({ planned: { spec } }, observer) => {
    const { request, events, results } = left.shift() ?? {};
    if (request !== requestOf(spec))
      throw new Error(`expected the run ${request}, got ${requestOf(spec)}`);
    // As in a real sweep, the previous run is assessed before this one reports anything.
    await new Promise(setImmediate);
    for (const [name, ...values] of events) observer[name]?.(...values);
    if (results !== null) return { results };
    interrupt();
    throw new InterruptedError({ message: 'interrupted' });
  };
}
