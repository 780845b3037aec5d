// The logs of simulated nodes. Lines are written in large blocks, because a simulation should not
// wait for a disk. Their format is that of src/runtime/observation/node-log.ts.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import type { Json } from '../../base/json.ts';
import { redactRecord } from '../../base/secrets/redact-json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import type { NodeId } from '../../node/types.ts';
import { asHarness } from './host-guard.ts';

/** Characters kept of a node's log in each period; further lines are only counted. */
const LENGTH_MAX = 32 * 1024 * 1024;
const PERIOD_NS = 10 * 60 * 1e9;
const BLOCK_LENGTH = 64 * 1024;

export class SimLogs {
  readonly #directory: string;
  readonly #secrets: Secrets | undefined;
  readonly #logs = new Map<NodeId, SimLog>();

  /** Logs go to `nodes/<id>.log` in the run's directory, or stay in memory if it is empty. */
  constructor(directory: string, secrets?: Secrets) {
    this.#secrets = secrets;
    this.#directory = directory;
  }

  add(time: number, node: NodeId, event: string, fields: Readonly<Record<string, Json>>): void {
    let log = this.#logs.get(node);
    if (log === undefined) {
      const directory = this.#directory;
      log = new SimLog(directory === '' ? null : join(directory, 'nodes', `${node}.log`));
      this.#logs.set(node, log);
    }
    log.add(time, event, redactRecord(this.#secrets, fields, true));
  }

  /** The log of a node so far, one JSON object per line. */
  text(node: NodeId): string {
    return this.#logs.get(node)?.text() ?? '';
  }

  /** Writes the remaining lines. Rejects if any block could not be written. */
  async close(): Promise<void> {
    if (this.#directory !== '') mkdirSync(join(this.#directory, 'nodes'), { recursive: true });
    const logs = [...this.#logs.values()];
    for (const log of logs) log.close();
    for (const { failure } of logs) if (failure !== null) throw failure;
  }
}

class SimLog {
  /** A failed write must not change the simulation, so it is reported at the end. */
  failure: unknown = null;
  readonly #path: string | null;
  #hasFile = false;
  #unwritten = '';
  #period = 0;
  #lengthInPeriod = 0;
  #dropped = 0;

  constructor(path: string | null) {
    this.#path = path;
  }

  add(time: number, event: string, fields: Readonly<Record<string, Json>>): void {
    const period = Math.floor(time / PERIOD_NS);
    if (period > this.#period && this.#path !== null) {
      this.#endPeriod();
      this.#period = period;
    }
    if (this.#lengthInPeriod > LENGTH_MAX) {
      this.#dropped++;
      return;
    }
    const line = JSON.stringify({ ...fields, time, event });
    this.#lengthInPeriod += line.length;
    this.#unwritten += `${line}\n`;
    if (this.#unwritten.length >= BLOCK_LENGTH) asHarness(() => this.#write());
  }

  text(): string {
    const written = this.#hasFile ? readText(this.#path as string, LIMITS.program) : '';
    return written + this.#unwritten;
  }

  close(): void {
    this.#endPeriod();
    this.#write();
  }

  #endPeriod(): void {
    const dropped = this.#dropped;
    if (dropped > 0) this.#unwritten += `${JSON.stringify({ event: 'log-full', dropped })}\n`;
    this.#dropped = 0;
    this.#lengthInPeriod = 0;
  }

  #write(): void {
    if (this.#path === null) return;
    const block = this.#unwritten;
    this.#unwritten = '';
    if (this.failure !== null) return;
    try {
      if (!this.#hasFile) mkdirSync(dirname(this.#path), { recursive: true });
      writeFileSync(this.#path, block, { flag: this.#hasFile ? 'a' : 'w' });
      this.#hasFile = true;
    } catch (error) {
      this.failure = error;
    }
  }
}
