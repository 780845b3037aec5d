// The entry of a child process of `ordeal check`. It makes the same plan as its parent, and runs
// the tasks that the parent requests.

import { hostWallMs } from '../../../base/clock.ts';
import { assert, InputError } from '../../../base/errors.ts';
import type { CheckObserver, Checkpoints } from '../../../check/watched-source.ts';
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
const checkpoints: Checkpoints<unknown> = {
  // A large message is written in several turns of the event loop, which the next checker may block.
  save: (result) => new Promise((sent) => send({ kind: 'checkpoint', result }, sent)),
  finish: () => send({ kind: 'checked' }),
};
let planned: { readonly plan: CheckPlan; readonly options: CheckOptions } | undefined;

// `process.exit` would wait for a pending read, which never returns from a stalled pipe.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.on('message', (message: TaskMessage) => {
  runTask(message)
    .then((result) => send({ kind: 'result', result }))
    .catch((error: unknown) => send(encodeError(error)));
});

function send(message: ChildMessage, sent?: () => void): void {
  process.send?.(message, () => sent?.());
}

async function runTask({ request, task: name, deadlineMs }: TaskMessage): Promise<unknown> {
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
  const budget = budgetOf(options);
  if (deadlineMs === undefined) return task.run({ output, budget, observer });
  const deadline = budget.now() + deadlineMs - hostWallMs();
  return task.run({ output, budget: { ...budget, deadline }, observer, checkpoints });
}
