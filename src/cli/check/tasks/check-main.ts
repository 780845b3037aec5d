// The entry of a child process of `ordeal check`. It makes the same plan as its parent, and runs
// the tasks that the parent requests.

import { assert, InputError } from '../../../base/errors.ts';
import type { CheckObserver } from '../../../check/watched-source.ts';
import type { CheckOptions } from '../../options/check.ts';
import type { Output } from '../../output.ts';
import { planCheck } from '../plan-check.ts';
import { limitMemoryGrowth } from './memory-limit.ts';
import { type ChildMessage, encodeError, type TaskMessage } from './messages.ts';
import { budgetOf, type CheckPlan } from './task.ts';

const output: Output = {
  result: (what) => send({ kind: 'print', how: 'result', what }),
  text: (what) => send({ kind: 'print', how: 'text', what }),
  json: (what) => send({ kind: 'print', how: 'json', what }),
  progress: (what) => send({ kind: 'print', how: 'progress', what }),
  live: null,
};
let planned: { readonly plan: CheckPlan; readonly options: CheckOptions } | undefined;

process.on('disconnect', () => process.exit());
process.on('message', (message: TaskMessage) => {
  runTask(message)
    .then((result) => send({ kind: 'result', result }))
    .catch((error: unknown) => send(encodeError(error)));
});

function send(message: ChildMessage): void {
  process.send?.(message);
}

async function runTask({ request, task: name }: TaskMessage): Promise<unknown> {
  if (request !== undefined) planned = { plan: await planCheck(request), options: request.options };
  assert(planned !== undefined, 'the first message has the request');
  const { plan, options } = planned;
  const task = plan.tasks.find((each) => each.name === name);
  if (task === undefined) throw new InputError({ message: `${name} was removed during the check` });
  const removeLimit = options.memory === null ? undefined : limitMemoryGrowth(options.memory);
  const observer: CheckObserver = {
    read: (bytes) => send({ kind: 'read', bytes }),
    judging(operations, effort) {
      // The search enforces the budget itself, and can often continue with a leaner algorithm.
      if (options.model !== null) removeLimit?.();
      send({ kind: 'judging', operations, effort });
    },
  };
  return task.run({ output, budget: budgetOf(options), observer });
}
