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
/** Losses in the first incarnation of one stream, which the workload would delete next. */
const EARLY_LOSSES = ['first-message', 'all-messages', 'whole-stream'] as const;
type Bug = (typeof BUGS | typeof EARLY_LOSSES)[number];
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
  readonly #lost = new Set<Message>();
  readonly #late: GeneratedOp[] = [];
  readonly #random: Random;
  readonly #names: ReadonlySet<string>;
  readonly #bug: Bug | undefined;
  #hasLost = false;

  constructor(random: Random, names: ReadonlySet<string>, bug?: Bug) {
    this.#random = random;
    this.#names = names;
    this.#bug = bug;
  }

  answer(op: GeneratedOp): Reply {
    const random = this.#random;
    if (op.f === 'audit')
      return { type: 'ok', value: [...this.#names].map((name) => this.#audit(name)) };
    if (EARLY_LOSSES.some((loss) => loss === this.#bug)) {
      if (op.key === 's1' && (op.f === 'scan' || op.f === 'delete')) this.#loseOnce(op.key);
      return this.#apply(op);
    }
    if (this.#late.length > 0 && random.chance(1, 10))
      this.#apply(this.#late.splice(random.int(this.#late.length), 1)[0] as GeneratedOp);
    if (random.chance(7, 10)) return this.#apply(op);
    if (op.f === 'read' || op.f === 'scan' || random.chance(1, 4)) return { type: 'fail' };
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
    if (f === 'scan') {
      if (current === undefined || this.#random.chance(1, 10)) return { type: 'ok', value: null };
      const log = current === value ? this.#stored(current) : [];
      const lag = this.#random.chance(1, 10) ? this.#random.int(log.length + 1) : 0;
      return { type: 'ok', value: log.slice(0, log.length - lag) };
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

  #loseOnce(name: string): void {
    if (this.#hasLost) return;
    this.#hasLost = true;
    const log = this.#stored(this.#current.get(name));
    for (const message of this.#bug === 'first-message' ? log.slice(0, 1) : log)
      this.#lost.add(message);
    if (this.#bug === 'whole-stream') this.#current.delete(name);
  }

  #stored(incarnation: number | undefined): Message[] {
    return (this.#logs.get(incarnation) ?? []).filter((message) => !this.#lost.has(message));
  }

  #audit(name: string): AuditedStream {
    if (this.#bug === 'lost-stream') return audited(name);
    const incarnation = (this.#bug === 'resurrected-stream' ? this.#deleted : this.#current).get(
      name,
    );
    const messages = this.#stored(incarnation).slice(this.#bug === 'lost-message' ? 1 : 0);
    return audited(name, incarnation, messages);
  }
}
