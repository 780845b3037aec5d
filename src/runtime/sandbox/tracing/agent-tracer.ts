// Runs the tracer in an agent, and reports its hits and its status to the harness.

import { writeFileSync } from 'node:fs';
import { type ClockTimer, createRealClock } from '../../../base/clock.ts';
import type { TraceRule, TraceStatus } from '../../abilities/functions.ts';
import type { CodeChange } from '../clock/code-writes.ts';
import { FunctionKeeper } from '../functions/function-keeper.ts';
import type { TraceReport, TracerFile } from './protocol.ts';

/** A sidecar ends with its server, so it sends each new status without waiting for a request. */
const STATUS_MS = 50;

const clock = createRealClock();

export class AgentTracer {
  readonly #keeper: FunctionKeeper;
  readonly #report: (report: TraceReport) => void;
  #timer: ClockTimer | null = null;

  constructor(
    { path, base64 }: TracerFile,
    processes: () => readonly number[],
    report: (report: TraceReport) => void,
  ) {
    if (base64 !== undefined) writeFileSync(path, base64, { encoding: 'base64', mode: 0o700 });
    this.#report = report;
    this.#keeper = new FunctionKeeper({
      processes,
      tracer: path,
      onHits: (hits) => report({ hits }),
    });
  }

  async set(rule: TraceRule | null): Promise<void> {
    await this.#keeper.set(rule);
    this.#timer?.cancel();
    if (rule === null) this.#report({ status: this.status() });
    else this.#watchStatus('');
  }

  writeCode(change: CodeChange): Promise<void> {
    return this.#keeper.writeCode(change);
  }

  status(): TraceStatus {
    return this.#keeper.status();
  }

  async close(): Promise<void> {
    this.#timer?.cancel();
    await this.#keeper.close();
  }

  #watchStatus(reported: string): void {
    const status = this.status();
    const text = JSON.stringify(status);
    if (text !== reported) this.#report({ status });
    this.#timer = clock.setTimer(STATUS_MS, () => this.#watchStatus(text));
  }
}
