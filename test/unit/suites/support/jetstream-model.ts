// A model of JetStream for the `streams` workload. Requests may fail, lose their reply, or take effect
// much later. A deleted incarnation may still serve reads and accept messages.

import {
  type Answer,
  createRandom,
  type GeneratedOp,
  type History,
  limit,
  once,
  phases,
  type Random,
  simulate,
} from '../../../../src/library/generator.ts';
import { streamOperations } from '../../../../suites/nats/streams/generator.ts';
import {
  type AuditedStream,
  type Message,
  NOT_FOUND,
  type Publication,
} from '../../../../suites/nats/streams/types.ts';

export const BUGS = [
  'resurrected-stream',
  'resurrected-message',
  'lost-stream',
  'lost-message',
  'reused-sequence',
] as const;
type Bug = (typeof BUGS)[number];
type Reply = Omit<Answer, 'latencyNs'>;

export function audited(
  name: string,
  incarnation?: number,
  messages: Message[] = [],
): AuditedStream {
  if (incarnation === undefined) return { name, leader: null, size: 0, replicas: {}, messages: [] };
  const count = messages.length;
  const leader = { incarnation, last: count, count, bytes: 10 * count };
  return { name, leader, size: 2, replicas: { n1: leader, n2: leader }, messages };
}

export function modelHistory(seed: number, bug?: Bug): History {
  const random = createRandom(seed);
  const names = new Set<string>();
  const model = new Model(random.fork('model'), names, bug);
  const load = limit(600, streamOperations(random.fork('load'), names));
  return simulate(phases(load, once({ f: 'audit' })), {
    concurrency: 5,
    answer: (op) => ({ ...model.answer(op), latencyNs: random.int(1_000) * 1e6 }),
  });
}

class Model {
  readonly #current = new Map<string, number>();
  readonly #deleted = new Map<string, number>();
  readonly #logs = new Map<number | undefined, Message[]>();
  readonly #late: GeneratedOp[] = [];
  readonly #random: Random;
  readonly #names: ReadonlySet<string>;
  readonly #bug: Bug | undefined;

  constructor(random: Random, names: ReadonlySet<string>, bug?: Bug) {
    this.#random = random;
    this.#names = names;
    this.#bug = bug;
  }

  answer(op: GeneratedOp): Reply {
    const random = this.#random;
    if (op.f === 'audit')
      return { type: 'ok', value: [...this.#names].map((name) => this.#audit(name)) };
    if (this.#late.length > 0 && random.chance(1, 10))
      this.#apply(this.#late.splice(random.int(this.#late.length), 1)[0] as GeneratedOp);
    if (random.chance(7, 10)) return this.#apply(op);
    if (op.f === 'read' || random.chance(1, 4)) return { type: 'fail' };
    if (random.chance(1, 3)) this.#apply(op);
    else this.#late.push(op);
    return { type: 'info' };
  }

  #apply({ f, key = '', value }: GeneratedOp): Reply {
    const current = this.#current.get(key);
    const deleted = this.#deleted.get(key);
    if (f === 'create') {
      if (current !== undefined) return { type: 'info' };
      this.#current.set(key, value as number);
      const inherited = this.#bug === 'resurrected-message' ? this.#logs.get(deleted) : [];
      this.#logs.set(value as number, [...(inherited ?? [])]);
      return { type: 'ok' };
    }
    if (f === 'delete') {
      if (current === undefined) return { type: 'info', error: { code: NOT_FOUND, text: '' } };
      this.#current.delete(key);
      this.#deleted.set(key, current);
      return { type: 'ok' };
    }
    if (f === 'read') {
      const log = this.#logs.get(this.#random.chance(1, 3) ? deleted : current);
      return { type: 'ok', value: log?.[Number(value) - 1] ?? null };
    }
    const log = this.#logs.get((value as Publication).incarnation);
    if (log === undefined) return { type: 'fail' };
    if (this.#bug === 'reused-sequence') log.pop();
    const message = { ...(value as Publication), sequence: log.length + 1 };
    log.push(message);
    return { type: 'ok', value: message };
  }

  #audit(name: string): AuditedStream {
    if (this.#bug === 'lost-stream') return audited(name);
    const incarnation = (this.#bug === 'resurrected-stream' ? this.#deleted : this.#current).get(
      name,
    );
    const messages = this.#logs.get(incarnation)?.slice(this.#bug === 'lost-message' ? 1 : 0);
    return audited(name, incarnation, messages);
  }
}
