// Follows the writes and transactions of the request under test.

import type { WrittenCall } from '../../../../checkers/footprints/reading.ts';
import { sleep } from '../../../base/clock.ts';
import { CLIENT, type HeldCall, mayWrite } from '../../../runtime/abilities/points.ts';
import type { CallGate } from '../calls/call-gate.ts';
import { DATABASES } from '../calls/fault-classes.ts';
import type { PointSession } from '../session.ts';
import { DeliveryLog } from './delivery-log.ts';

/** A response that does not wait for a write overtakes it within this time. */
const WRITE_DELAY_MS = 40;
/** A loop may make thousands of writes. */
const DELAYS_MAX = 50;

/** Without a shape, it stands for all statements of that name. */
export type Statement = Pick<HeldCall, 'name'> & Partial<Pick<HeldCall, 'shape'>>;

export class RequestWatch {
  /** Set while the request under test is in progress. */
  isOpen = false;
  /** The next such write of that request returns an error. */
  failing: WrittenCall | null = null;
  /** Whether that request has sent the commit of a transaction with several writes. */
  hasCommitted = false;
  /** How many writes services have sent, at any time and in any protocol. */
  writeCount = 0;
  /** The database writes during that request, including those of jobs. */
  readonly statements = new Map<string, Statement>();
  /** How often each of those with a shape was sent. */
  readonly sendings = new Map<string, number>();
  /** The names of those of all requests so far. */
  readonly allWriteNames = new Set<string>();
  readonly deliveries = new DeliveryLog();
  readonly #session: PointSession;
  readonly #gate: CallGate;
  /** By connection, a call in each open transaction of that request. */
  readonly #transactions = new Map<string, HeldCall>();
  /** By connection, the writes of its current transaction. */
  readonly #written = new Map<string, number>();
  #writes: Map<string, WrittenCall> | null = null;

  constructor(session: PointSession, gate: CallGate) {
    this.#session = session;
    this.#gate = gate;
  }

  get hasOpenTransaction(): boolean {
    return [...this.#transactions.values()].some((call) => call.isOpen());
  }

  async during<Result>(send: () => Promise<Result>): Promise<Result> {
    this.#transactions.clear();
    this.#written.clear();
    this.statements.clear();
    this.sendings.clear();
    this.hasCommitted = false;
    this.isOpen = true;
    try {
      return await send();
    } finally {
      this.isOpen = false;
    }
  }

  /** Returns the writes that precede the response even if they are slow. */
  async awaitedWrites(send: () => Promise<unknown>): Promise<readonly WrittenCall[]> {
    const writes = new Map<string, WrittenCall>();
    this.#writes = writes;
    await send();
    this.#writes = null;
    return [...writes.values()];
  }

  take(held: HeldCall): void {
    const call = this.deliveries.follow(held);
    const { from, to, name, shape, writesOthers } = call;
    const isOwn =
      this.isOpen && from !== CLIENT && this.#gate.tracker.action?.callers.has(from) === true;
    this.#noteTransaction(call, isOwn);
    const isWrite = mayWrite(call);
    if (isWrite && from !== CLIENT) this.writeCount++;
    if (isOwn && isWrite && DATABASES.includes(call.protocol)) {
      const key = `${name} ${shape}`;
      this.statements.set(name, { name }).set(key, { name, shape });
      this.sendings.set(key, (this.sendings.get(key) ?? 0) + 1);
      this.allWriteNames.add(name);
    }
    if (isOwn && call.canFail && this.failing?.to === to && this.failing.name === name) {
      this.failing = null;
      return void call.fail();
    }
    const [writes, key] = [this.#writes, `${to} ${name} ${writesOthers}`];
    if (!isOwn || !isWrite || writes === null || writes.has(key)) return void this.#gate.take(call);
    this.#gate.take({
      ...call,
      send: (holdsReply, onReply) =>
        void sleep(this.#session.clock, writes.size < DELAYS_MAX ? WRITE_DELAY_MS : 0).then(() => {
          if (this.isOpen) writes.set(key, { to, name, ...(writesOthers && { writesOthers }) });
          call.send(holdsReply, onReply);
        }),
    });
  }

  /** A MongoDB transaction does not belong to a connection, and expires by itself. */
  #noteTransaction(call: HeldCall, isOwn: boolean): void {
    const { from, connection, protocol, role, isInTransaction } = call;
    if ((protocol !== 'postgresql' && protocol !== 'mysql') || role === 'session') return;
    const key = `${from} ${connection}`;
    const written = (this.#transactions.has(key) && this.#written.get(key)) || 0;
    if (isOwn) this.#written.set(key, written + Number(role === 'write'));
    this.hasCommitted ||= isOwn && role === 'commit' && written > 1;
    if (role === 'commit' || role === 'rollback' || !isInTransaction)
      this.#transactions.delete(key);
    else if (isOwn) this.#transactions.set(key, call);
  }
}
