// Chooses for each recorded route an action that can be repeated, alone and among the others.

import type { ActionDefinition } from '../config/rules/definition.ts';
import type { UntestedWrite } from '../sweep/types.ts';
import type { draftRoutes } from './actions/index.ts';
import type { Actions } from './recorded-config.ts';
import type { Attempt } from './try-action.ts';

type Route = ReturnType<typeof draftRoutes>['routes'][number];

export interface ProvingStack {
  attempt(action: ActionDefinition): Promise<Attempt>;
  /** The next attempt gets a fresh stack. */
  discard(): Promise<void>;
}

export interface ProvenRoutes {
  readonly actions: Actions;
  readonly untested: readonly UntestedWrite[];
}

const REPEATS = 3;

export async function proveRoutes(
  routes: readonly Route[],
  stack: ProvingStack,
): Promise<ProvenRoutes> {
  const chosen = new Map<string, ActionDefinition>();
  const reasons = new Map<string, string>();
  for (const { name, candidates } of routes) {
    for (const candidate of candidates) {
      const { action, failure } = await repeat(candidate, stack, [...chosen.values()].at(-1));
      if (failure === null) {
        chosen.set(name, action);
        break;
      }
      if (!reasons.has(name)) reasons.set(name, failure);
    }
  }
  // The reverse order reveals an action that needs the data of an earlier one.
  for (let checked = 0; chosen.size > 0 && chosen.size !== checked; ) {
    checked = chosen.size;
    await stack.discard();
    for (const name of [...[...chosen.keys()].reverse(), ...chosen.keys()]) {
      const candidate = chosen.get(name);
      if (candidate === undefined) continue;
      const { action, failure } = await stack.attempt(candidate);
      chosen.set(name, action);
      if (failure === null) continue;
      chosen.delete(name);
      reasons.set(name, `it depends on the order of the other routes (${failure})`);
    }
  }
  const untested = routes
    .filter(({ name }) => !chosen.has(name))
    .map(({ name, request, obstacle }) => ({
      signature: `footprints/untested:${name}`,
      request,
      text: `${request} was not tested: ${reasons.get(name) ?? obstacle}`,
    }));
  return { actions: Object.fromEntries(chosen), untested };
}

/** `control` is an action that has worked on this stack. */
async function repeat(
  candidate: ActionDefinition,
  stack: ProvingStack,
  control: ActionDefinition | undefined,
): Promise<Attempt> {
  let action = candidate;
  for (let done = 0; done < REPEATS; done++) {
    const attempt = await stack.attempt(action);
    action = attempt.action;
    if (attempt.failure === null) continue;
    if (done === 0) return { action, failure: `it cannot be replayed (${attempt.failure})` };
    // It may have changed a password or deleted a user that the other routes need.
    if (attempt.isDenied || !control || (await stack.attempt(control)).failure !== null)
      await stack.discard();
    return { action, failure: `it cannot be repeated (${attempt.failure})` };
  }
  return { action, failure: null };
}
