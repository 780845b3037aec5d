// Keeps the connections of timed-out requests open, so that a run can see whether they get an answer.

import type { ClientRequest } from 'node:http';
import type { ClientLinks } from '../../config/definition.ts';
import type { ClientRun } from '../../system/client-run.ts';
import type { FilledRequest } from './send.ts';

/** Further requests are closed at their timeout. */
export const OVERDUE_MAX = 64;

const keepers = new WeakMap<ClientRun, Keeper>();

/** Undefined unless the links are a client's, and its run watches overdue requests. */
export function overdueHandler({ run, process }: Partial<ClientLinks>): FilledRequest['onOverdue'] {
  if (run?.reportOverdue === undefined || process === undefined) return undefined;
  const keeper = keepers.get(run) ?? new Keeper(run);
  keepers.set(run, keeper);
  return (request) => keeper.keep(request, process);
}

class Keeper {
  readonly #run: ClientRun;
  readonly #open = new Set<ClientRequest>();
  #serial = 0;

  constructor(run: ClientRun) {
    this.#run = run;
    run.signal.addEventListener('abort', () => {
      for (const request of this.#open) request.destroy();
    });
  }

  keep(request: ClientRequest, process: number): void {
    const run = this.#run;
    if (run.signal.aborted || this.#open.size >= OVERDUE_MAX) return void request.destroy();
    const serial = this.#serial++;
    this.#open.add(request);
    run.reportOverdue?.(serial, process, true);
    request.on('response', () => request.destroy());
    request.on('close', () => {
      this.#open.delete(request);
      if (!run.signal.aborted) run.reportOverdue?.(serial, process, false);
    });
  }
}
