// One incarnation of a simulated process, with the sockets, files and events that end with it.

import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { ProcessFiles } from '../files/types.ts';
import { type Scheduler, scheduleForHarness } from '../scheduler.ts';
import type { TcpStack } from '../tcp/types.ts';
import type { ProcessContext, SimProcess } from './types.ts';

export interface ProcessParts
  extends Pick<ProcessContext, 'wallMs' | 'output' | 'refused' | 'exited' | 'stuck'> {
  readonly scheduler: Scheduler;
  readonly node: NodeId;
  readonly hostname: string;
  readonly random: Random;
  readonly tcp: TcpStack;
  readonly files: ProcessFiles;
}

export class RunningProcess<Process extends SimProcess = SimProcess> {
  readonly process: Process;
  readonly #parts: ProcessParts;
  #hasEnded = false;

  /** `parts.exited` and `parts.stuck` are called after the process has been ended. */
  constructor(parts: ProcessParts, start: (context: ProcessContext) => Process) {
    this.#parts = parts;
    const { scheduler, exited, stuck, ...rest } = parts;
    const ending =
      (report: (reason: string) => void) =>
      (reason: string): void => {
        if (this.#hasEnded) return;
        this.end();
        report(reason);
      };
    const meter = scheduler.floods.meterOf(parts.node);
    this.process = start({
      ...rest,
      now: () => scheduler.now,
      after: (delayNs, callback) =>
        scheduleForHarness(scheduler, Math.round(delayNs), () => {
          if (!this.#hasEnded) callback();
        }),
      waitFor: (work, done) =>
        scheduler.waitFor(
          async () => (this.#hasEnded ? null : { result: await work() }),
          (finished) => {
            if (finished !== null && !this.#hasEnded) done(finished.result);
          },
        ),
      hold: (work, done) =>
        scheduler.hold(work, (result) => {
          if (!this.#hasEnded) done(result);
        }),
      exited: ending(exited),
      stuck: ending(stuck),
      count: (action) => {
        const reason = meter.count(action);
        if (reason !== null) ending(stuck)(reason);
      },
    });
  }

  /** After a power loss, `isSilent` leaves the peers' connections half-open. */
  end(isSilent = false): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.process.kill();
    // The last assertion may lack its newline.
    this.#parts.output('assertions', '\n');
    this.#parts.tcp.close(isSilent);
    this.#parts.files.close();
  }
}
