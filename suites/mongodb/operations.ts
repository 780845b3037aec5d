// One client's reads, writes and transactions, with the concerns and the read preference of its settings.

import type {
  ClientSession,
  Collection,
  ReadConcernLevel,
  ReadPreferenceMode,
  WriteConcernSettings,
} from 'mongodb';
import {
  type Answer,
  type Append,
  attempt,
  type Call,
  fail,
  info,
  type Links,
  type Outcome,
  type Read,
} from 'ordeal';
import { filterOf, type Stored, valuesOf } from './documents.ts';
import { CODES, hasCode, isRejected } from './errors.ts';
import { Routing, suits, type Target, type Wanted } from './routing.ts';
import { helloOf, isRouter } from './status.ts';

type Step = Read | Append;
type Performed = Append | readonly ['r', key: string, list: number[] | null];
type Find = (key: string) => Promise<Stored | null>;

const READS_FROM: Readonly<Record<ReadPreferenceMode, readonly Wanted[]>> = {
  primary: ['primary'],
  primaryPreferred: ['primary', 'secondary'],
  secondary: ['secondary'],
  secondaryPreferred: ['secondary', 'primary'],
  nearest: ['home', 'primary', 'secondary'],
};

export function writeOptionsOf({ writeConcern: w, journal }: Links['options']): {
  readonly writeConcern?: WriteConcernSettings;
} {
  // With only `j`, the request would no longer be that of an application without a write concern.
  if (w === 'default') return {};
  return {
    writeConcern: {
      w: w === 'majority' ? w : Number(w),
      ...(journal !== 'default' && { journal: String(journal) === 'true' }),
    },
  };
}

export class Operations {
  readonly #routing: Routing;
  readonly #writeOptions: ReturnType<typeof writeOptionsOf>;
  readonly #level: ReadConcernLevel;
  readonly #preference: ReadPreferenceMode;

  constructor(links: Links) {
    this.#routing = new Routing(links);
    this.#writeOptions = writeOptionsOf(links.options);
    this.#level = links.options['readConcern'] as ReadConcernLevel;
    this.#preference = links.options['readPreference'] as ReadPreferenceMode;
  }

  /** `work` must send one write. */
  write({ signal }: Call, work: (values: Collection<Stored>) => Promise<Outcome>): Answer<void> {
    let isRouted = false;
    const send = ({ client, hello }: Target): Promise<Outcome> => {
      isRouted = isRouter(hello);
      return work(valuesOf(client, this.#writeOptions));
    };
    return attempt<void>(() => this.#routing.run<void>(['primary'], signal, send), {
      definite: (error) => isRejected(error, isRouted),
    });
  }

  read<T>(call: Call, work: (find: Find) => Promise<T>): Promise<T | Outcome<T>> {
    const { onHome, ...routed } = call;
    const kinds = onHome ? (['home'] as const) : READS_FROM[this.#preferenceOf(call)];
    return this.#routing.run<T>(kinds, call.signal, async (target, wanted) => {
      const { client, hello } = target;
      // A delayed member lags on purpose.
      if (wanted === 'home' && hello.secondaryDelaySecs)
        return this.#routing.run<T>(['primary'], call.signal, (primary) =>
          work(this.#finder(primary, routed)),
        );
      // Over a direct connection, a member still serves reads after its role has changed.
      if (!isRouter(hello) && !suits(await helloOf(client), wanted, true))
        throw new Error(`the member is not ${wanted}`);
      return work(this.#finder(target, call));
    });
  }

  /**
   * The driver may repeat a commit, which the server applies at most once. Its error may then be
   * that of the second attempt, so every failed commit is indeterminate.
   */
  async transaction(
    steps: readonly Step[],
    call: Call,
  ): Promise<Performed[] | Outcome<Performed[]>> {
    // Only a primary runs transactions.
    if (call.onHome && steps.every(([f]) => f === 'r'))
      return this.read(call, (find) => Promise.all(steps.map(([, key]) => readList(key, find))));
    const level = this.#level === 'linearizable' ? 'snapshot' : this.#level;
    let isCommitting = false;
    try {
      return await this.#routing.run<Performed[]>(['primary'], call.signal, async ({ client }) => {
        const session = client.startSession();
        try {
          session.startTransaction({ readConcern: { level }, ...this.#writeOptions });
          const performed = await perform(steps, valuesOf(client), session, call.signal);
          isCommitting = true;
          await session.commitTransaction();
          return performed;
        } catch (error) {
          if (isCommitting || !hasCode(error, CODES.writeConflict)) throw error;
          return fail('conflict', 'write conflict');
        } finally {
          await session.endSession();
        }
      });
    } catch (error) {
      const code = call.signal.aborted ? 'timeout' : 'client-error';
      return (isCommitting ? info : fail)(code, String(error));
    }
  }

  close(): void {
    this.#routing.close();
  }

  /** A write that a lagging secondary omits from a final read would count as lost. */
  #preferenceOf({ isFinal }: Call): ReadPreferenceMode {
    return isFinal ? 'primary' : this.#preference;
  }

  #finder({ client, hello }: Target, call: Call): Find {
    const { onHome, timeoutMs } = call;
    const readPreference = this.#preferenceOf(call);
    // A standalone server has no other read concern.
    const isLocal = !isRouter(hello) && (onHome || hello.setName === undefined);
    const isWeakened = this.#level === 'linearizable' && readPreference !== 'primary';
    const replicated = isWeakened ? 'majority' : this.#level;
    const values = valuesOf(client, {
      readConcern: { level: isLocal ? 'local' : replicated },
      ...(isRouter(hello) && { readPreference }),
    });
    return (key) => values.findOne(filterOf(key), { maxTimeMS: Math.ceil(timeoutMs) });
  }
}

async function readList(key: string, find: Find): Promise<Performed> {
  return ['r', key, (await find(key))?.elements ?? null];
}

/** Rejects after the timeout, because the transaction has then been reported as failed. */
async function perform(
  steps: readonly Step[],
  values: Collection<Stored>,
  session: ClientSession,
  signal: AbortSignal,
): Promise<Performed[]> {
  const find: Find = (key) => values.findOne(filterOf(key), { session });
  const performed: Performed[] = [];
  for (const step of steps) {
    if (step[0] === 'append') {
      const change = { $push: { elements: step[2] } };
      await values.updateOne(filterOf(step[1]), change, { upsert: true, session });
    }
    performed.push(step[0] === 'append' ? step : await readList(step[1], find));
    signal.throwIfAborted();
  }
  return performed;
}
