// Reads `actions`. The values have passed the schema.

import { OBSERVE, OBSERVE_FINAL } from '../../../checkers/rules/rule.ts';
import type { ActionLoad } from '../../../workloads/rules/actions.ts';
import { hintFor } from '../../base/suggest.ts';
import type { Step } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { SystemContext } from '../steps/context.ts';
import { capturedBy, neededMs, readFlow } from '../steps/read-step.ts';
import type { ActionDefinition } from './definition.ts';
import { checkName } from './fields.ts';

export interface ReadAction {
  readonly load: ActionLoad;
  readonly steps: readonly Step[];
  readonly reads: readonly Step[];
}

/** Throws an `InputError` with the position. */
export function readActions(all: LocatedValue, context: SystemContext): readonly ReadAction[] {
  return all.fields().map(([, at]) => {
    const field = at.field('renewedBy');
    return field === null
      ? readAction(at, context)
      : readRenewed(at, findRenewal(field, all), context);
  });
}

function findRenewal(field: LocatedValue, all: LocatedValue): LocatedValue {
  const name = field.text();
  const actions = new Map(all.fields());
  const renewal = actions.get(name);
  if (renewal === undefined)
    throw field.problem(`renewedBy: unknown action ${name}`, hintFor(name, [...actions.keys()]));
  for (const other of ['renewedBy', 'weight']) {
    const extra = renewal.field(other);
    if (extra === null) continue;
    throw extra.problem(
      `${other} cannot be used in the renewal ${name}`,
      'remove it; a renewal is a separate action that runs once in each round',
    );
  }
  return renewal;
}

/** The action can use its renewal's captures, and its renewal's id as `{round}`. */
function readRenewed(
  at: LocatedValue,
  renewalAt: LocatedValue,
  context: SystemContext,
): ReadAction {
  const provided = ['round', ...capturedBy(readAction(renewalAt, context).steps)];
  for (const [name, choice] of at.field('values')?.fields() ?? []) {
    if (provided.includes(name))
      throw choice.problem(`{${name}} comes from the renewal ${renewalAt.key}`, 'use another name');
  }
  const { load, steps, reads } = readAction(at, {
    ...context,
    names: [...context.names, ...provided],
  });
  // A script or function receives all placeholders, whether or not it needs them.
  const isRefill = !steps.some(({ uses, isUserCode }) =>
    isUserCode ? provided.length > 1 : uses.some((name) => provided.includes(name)),
  );
  return { load: { ...load, renewal: { action: renewalAt.key, isRefill } }, steps, reads };
}

function readAction(at: LocatedValue, context: SystemContext): ReadAction {
  const { id = 'uuid', values = {}, weight = 1 } = at.value as ActionDefinition;
  checkName(at, [OBSERVE, OBSERVE_FINAL, 'close']);
  const names = ['id', ...Object.keys(values), 'process', 'client', ...context.names];
  const steps = readFlow(at, { ...context, role: 'action', names });
  const captured = [...capturedBy(steps), ...(context.sessionNames ?? [])];
  for (const [name, choice] of at.field('values')?.fields() ?? []) {
    const { min = 0, max = 0 } = choice.value as { readonly min?: number; readonly max?: number };
    if (min > max)
      throw choice.problem(`${name}: expected min to be at most max, got ${min} and ${max}`);
    if (name === 'id') throw choice.problem('{id} is generated, and unique', 'use another name');
    if (captured.includes(name))
      throw choice.problem(`{${name}} is also a capture`, 'use another name');
  }
  const request = steps.map(({ label }) => label).join(', then ');
  const timeoutMs = neededMs(steps);
  const load = { name: at.key, place: at.place, request, id, values, weight, timeoutMs };
  const retried = steps.some(({ retries }) => retries > 0);
  const prepared = [...names, ...capturedBy(steps.slice(0, -1))];
  const reads = (at.field('reads')?.items() ?? []).flatMap((read) =>
    readFlow(read, { ...context, role: 'action', names: prepared }),
  );
  const other = reads.find(({ isRequest }) => !isRequest);
  if (other !== undefined) throw other.at.problem('reads: expected an HTTP request', 'use get');
  return { load: { ...load, ...(retried && { retried }) }, steps, reads };
}
