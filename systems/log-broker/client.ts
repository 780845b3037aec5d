// A producer and a consumer of log-broker in one. The consumer goes through logs of its choice, or
// through those that its group leaves to it; what it has been given is done with when it asks for
// more.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body } from '../../src/node/types.ts';
import type { Client, ClientContext, Completion, Invocation } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { type Outcome, SessionClient } from '../replicated/session-client.ts';
import { SessionError } from '../replicated/session-error.ts';
import { codeName } from '../wire/requester.ts';
import type { Fetched, Offsets } from './partitions.ts';
import { LOG_BROKER_OPTIONS } from './settings.ts';

const REFUSED = codeName(MaelstromError.preconditionFailed);
/** Of those who choose their logs themselves, and of those who share them. */
const ALONE = 'alone';
const SHARED = 'shared';

export async function openBrokerClient(context: ClientContext): Promise<Client> {
  const options = { replicas: context.nodes, errors: SessionError, final: new Set([REFUSED]) };
  const memberMs = numbersOf(LOG_BROKER_OPTIONS, context.options)('memberMs');
  const producer = await SessionClient.open(context, options);
  const member = await SessionClient.open(context, {
    ...options,
    opening: { session_ms: memberMs },
  });
  const consumer = new Consumer(member);
  return {
    async invoke({ f, key = '', value = null }: Invocation): Promise<Completion> {
      switch (f) {
        case 'send':
          return completionOf(await producer.command({ type: f, key, value }, producer.deadline()));
        case 'assign':
          return consumer.assign(value as unknown as Choice);
        case 'subscribe':
          return consumer.subscribe(value as readonly string[]);
        default:
          return consumer.poll();
      }
    },
    close() {
      producer.close();
      member.close();
    },
  };
}

interface Choice {
  readonly keys: readonly string[];
  readonly from: 'committed' | 'start';
}

class Consumer {
  readonly #client: SessionClient;
  #group: string = ALONE;
  /** Those that it has chosen, or shares. */
  #keys: readonly string[] = [];
  /** As what the group knows it; null where it has to join first. */
  #member: Json = null;
  #generation = 0;
  #from: Offsets = {};
  /** The last offsets that it was given, and has not committed. */
  #given: Offsets = {};

  constructor(client: SessionClient) {
    this.#client = client;
  }

  async assign({ keys, from }: Choice): Promise<Completion> {
    const outcome = await this.#ask({ type: 'committed', group: ALONE, keys });
    if (outcome.kind !== 'answer') return failed(outcome);
    const committed = outcome.body['value'] as Readonly<Record<string, number | null>>;
    const starts = outcome.body['starts'] as Offsets;
    const next = (key: string): number => {
      const last = from === 'start' ? null : committed[key];
      return last == null ? (starts[key] ?? 0) : last + 1;
    };
    this.#begin(ALONE, keys, Object.fromEntries(keys.map((key) => [key, next(key)])));
    return { type: 'ok', value: committed };
  }

  /** It joins with its next poll. */
  async subscribe(keys: readonly string[]): Promise<Completion> {
    this.#begin(SHARED, keys, {});
    return { type: 'ok', value: null };
  }

  async poll(): Promise<Completion> {
    if (this.#keys.length === 0) return { type: 'ok', value: {} };
    const done = await this.#commit();
    if (done !== null) return failed(done);
    if (this.#group === SHARED && this.#member === null) {
      const joined = await this.#command({ type: 'join', keys: this.#keys });
      if (joined.kind !== 'answer') return failed(joined);
      this.#member = joined.body['member'] ?? null;
    }
    const outcome = await this.#ask({
      type: 'fetch',
      group: this.#group,
      member: this.#member,
      generation: this.#generation,
      from: this.#from,
    });
    if (outcome.kind !== 'answer') {
      if (outcome.error.code === REFUSED) await this.#beginAnew();
      return failed(outcome);
    }
    const { value = null, from, generation } = outcome.body;
    const fetched = value as Fetched;
    this.#generation = Number(generation);
    this.#given = Object.fromEntries(
      Object.entries(fetched).map(([key, messages]) => [key, messages.at(-1)?.[0] ?? 0]),
    );
    const next = Object.entries(this.#given).map(([key, last]) => [key, last + 1]);
    this.#from = { ...(from as Offsets), ...Object.fromEntries(next) };
    return { type: 'ok', value };
  }

  #begin(group: string, keys: readonly string[], from: Offsets): void {
    this.#group = group;
    this.#keys = keys;
    this.#from = from;
    this.#given = {};
    this.#member = null;
    this.#generation = 0;
  }

  /** What it was at is gone, or its group has forgotten it. */
  async #beginAnew(): Promise<void> {
    if (this.#group === SHARED) this.#begin(SHARED, this.#keys, {});
    else await this.assign({ keys: this.#keys, from: 'start' });
  }

  /** Null where it is done with, or no longer its matter. */
  async #commit(): Promise<Exclude<Outcome, { kind: 'answer' }> | null> {
    const offsets = this.#given;
    this.#given = {};
    if (Object.keys(offsets).length === 0) return null;
    const body = { type: 'commit', generation: this.#generation, offsets };
    const outcome = await this.#command(body);
    return outcome.kind === 'answer' || outcome.error.code === REFUSED ? null : outcome;
  }

  #command(body: Body): Promise<Outcome> {
    return this.#client.command({ ...body, group: this.#group }, this.#client.deadline());
  }

  #ask(body: Body): Promise<Outcome> {
    return this.#client.ask(body, this.#client.deadline());
  }
}

/** Nothing was given, and to ask again does no harm. */
const failed = ({ error }: Exclude<Outcome, { kind: 'answer' }>): Completion => {
  return { type: 'fail', error };
};

function completionOf(outcome: Outcome): Completion {
  if (outcome.kind === 'answer') return { type: 'ok', value: outcome.body['value'] ?? null };
  return { type: outcome.kind === 'refused' ? 'fail' : 'info', error: outcome.error };
}
