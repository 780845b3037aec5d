// Holds each request that changes a volume until the harness has decided on it: see `PointGate.file`.

import { constants } from 'node:os';
import { createRealClock, hostMonotonicMs, sleep } from '../../../base/clock.ts';
import { type FileDecision, isRoutine } from '../../abilities/points.ts';
import { networkOf } from '../../sandbox/neighbours.ts';
import type { OperationNotice } from '../api.ts';
import type { Handler, Handlers, Reply, Request } from '../fuse/protocol.ts';
import { describeChange, type FileChange, hasData } from '../model/file-change.ts';
import { isKilled } from './processes.ts';
import { changeOf } from './request-changes.ts';
import type { Volume } from './volume.ts';

interface Writer {
  readonly node: string;
  readonly network: string | null;
  readonly volumes: Set<Volume>;
}

const clock = createRealClock();
/** How long a stopped request waits for its kill. It then completes, which is always correct. */
const KILL_WAIT_MS = 10_000;
const KILL_POLL_MS = 3;

export class OperationGate {
  /** See `PointGate.ignoresRoutine`. */
  ignoresRoutine = false;
  readonly #notify: (notice: OperationNotice) => void;
  readonly #writers = new Map<string, Writer>();
  readonly #waiting = new Map<number, (decision: FileDecision) => void>();
  #lastTicket = 0;

  constructor(notify: (notice: OperationNotice) => void) {
    this.#notify = notify;
  }

  watch(volume: Volume, node: string, agentPid: number): void {
    volume.tree.tearsInHalf = true;
    const volumes = this.#writers.get(node)?.volumes ?? new Set<Volume>();
    this.#writers.set(node, { node, network: networkOf(agentPid), volumes: volumes.add(volume) });
  }

  decide(ticket: number, decision: FileDecision): void {
    this.#waiting.get(ticket)?.(decision);
    this.#waiting.delete(ticket);
  }

  /** Lets all requests pass, because the harness may be gone. */
  close(): void {
    this.#writers.clear();
    for (const ticket of this.#waiting.keys()) this.decide(ticket, 'pass');
  }

  /** Wraps the handlers of a mounted volume. */
  guard(volume: Volume, handlers: Handlers): Handlers {
    const wrap =
      (name: keyof Handlers, handler: Handler): Handler =>
      (request) => {
        if (this.#writers.size === 0 || volume.isInSetup) return handler(request);
        const change = changeOf(name, request, volume);
        if (change === null) return handler(request);
        if (this.ignoresRoutine && isRoutine({ ...change, hasData: hasData(change) }))
          return handler(request);
        const writer = this.#writerOf(volume, request.pid);
        if (writer === undefined) return handler(request);
        const copy: Request = { ...request, body: Buffer.from(request.body) };
        return this.#ask(writer, volume, change).then((decision) => obey(decision, handler, copy));
      };
    return Object.fromEntries(
      Object.entries(handlers).map(([name, one]) => [name, wrap(name as keyof Handlers, one)]),
    );
  }

  /** Undefined for the harness and the container engine, which a kill of the node would not end. */
  #writerOf(volume: Volume, thread: number): Writer | undefined {
    const network = networkOf(thread);
    if (network === null) return undefined;
    return [...this.#writers.values()].find(
      (writer) => writer.network === network && writer.volumes.has(volume),
    );
  }

  #ask({ node, volumes }: Writer, volume: Volume, change: FileChange): Promise<FileDecision> {
    const ticket = ++this.#lastTicket;
    const isShared = [...this.#writers.values()].some(
      (other) => other.node !== node && other.volumes.has(volume),
    );
    const operation = { ...describeChange(change, volume, [...volumes]), node, isShared };
    return new Promise((resolve) => {
      this.#waiting.set(ticket, resolve);
      this.#notify({ ticket, operation });
    });
  }
}

/** A thread that waits for a reply cannot die, so a stopped one gets a reply when it is killed. */
async function obey(decision: FileDecision, handler: Handler, request: Request): Promise<Reply> {
  const deadline = hostMonotonicMs() + KILL_WAIT_MS;
  while (decision === 'stop' && hostMonotonicMs() < deadline) {
    if (isKilled(request.pid)) return constants.errno.EIO;
    await sleep(clock, KILL_POLL_MS);
  }
  return handler({ ...request, mustFail: decision === 'fail' }) ?? 0;
}
