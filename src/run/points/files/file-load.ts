// The work that leads a node to its file operations: client operations and maintenance commands.

import { OVER, sleep } from '../../../base/clock.ts';
import { messageOf } from '../../../base/errors.ts';
import type { FilePoint } from '../../../faults/vocabulary/point.ts';
import type { NodeId } from '../../../node/types.ts';
import { appliesTo, type Maintenance } from '../../../system/maintenance.ts';
import type { PointSession } from '../session.ts';
import type { Stepper } from '../stepper.ts';
import type { FileGate } from './file-gate.ts';
import type { FileContext } from './file-namer.ts';

export type Activity = Pick<FilePoint, 'node' | 'maintenance' | 'isLoaded'>;

/** Enough operations to give a node new data. */
export const BATCH = 10;
const COMMAND_MS = 60_000;
/** Work in the background has ended after a pause this long. */
const QUIET = { ns: 30e6, limitMs: 300 };

export class FileLoad {
  /** Whether the latest command did not complete. */
  hasCommandFailed = false;
  readonly #session: PointSession;
  readonly #gate: FileGate;
  readonly #stepper: Stepper;

  constructor(session: PointSession, gate: FileGate, stepper: Stepper) {
    this.#session = session;
    this.#gate = gate;
    this.#stepper = stepper;
  }

  get #mayContinue(): boolean {
    return this.#session.trial.length === 0 && !this.#stepper.isOver;
  }

  commandsOf(node: NodeId): readonly Maintenance[] {
    const { spec, dependencies } = this.#session;
    return (dependencies.system.maintenance ?? []).filter((one) =>
      appliesTo(one, node, spec.workload),
    );
  }

  /** Stops at a fault. */
  async operate(operations: number): Promise<void> {
    for (let done = 0; done < operations && this.#mayContinue; done++) await this.#stepper.next();
  }

  /** Leaves the context of a trial in progress alone. */
  enter(context: FileContext | null): void {
    if (this.#session.trial.length === 0) this.#gate.enter(context);
  }

  /** Gives a command new data, and executes it in its own context. Resolves to its error. */
  async maintain({ node, maintenance = '', isLoaded }: Activity): Promise<string | null> {
    this.enter(null);
    await this.operate(BATCH);
    await this.awaitQuiet();
    if (!this.#mayContinue) return null;
    this.#gate.enter({ phase: 'serving', maintenance, ...(isLoaded && { isLoaded }) });
    let isRunning = true;
    const running = this.execute(node, maintenance).finally(() => {
      isRunning = false;
    });
    while (isLoaded && isRunning && this.#mayContinue) await this.#stepper.next();
    const error = await running;
    if (isLoaded) await this.operate(BATCH);
    await this.awaitQuiet();
    this.enter(null);
    return error;
  }

  /** Resolves to the command's error, or to null. A crash of the node ends the wait. */
  async execute(node: NodeId, name: string): Promise<string | null> {
    const { clock, onDown } = this.#session;
    const { monitor, signals } = this.#stepper.live;
    const command = this.commandsOf(node).find((one) => one.name === name);
    if (command === undefined) return 'there is no such command';
    const end = new AbortController();
    const abort = (): void => end.abort(OVER);
    const abortIfDown = (service: NodeId): void => (service === node ? abort() : undefined);
    onDown.push(abortIfDown);
    signals.work.addEventListener('abort', abort);
    const error = await Promise.race([
      command.run(monitor.accessTo(node), end.signal).then(() => null, messageOf),
      sleep(clock, COMMAND_MS, end.signal).then(() => 'it did not finish'),
    ]);
    abort();
    onDown.splice(onDown.indexOf(abortIfDown), 1);
    signals.work.removeEventListener('abort', abort);
    this.hasCommandFailed = error !== null;
    if (error === null) this.#gate.completed.add(name);
    return error;
  }

  async awaitQuiet(): Promise<void> {
    const stepper = this.#stepper;
    await stepper.until(() => stepper.now - this.#gate.activeAt >= QUIET.ns, QUIET.limitMs);
  }
}
