// The node program: a Raft replica whose commands are those of producers and consumers. Reads are
// served by any node, once it has what was done before they were asked.

import { hook } from '../../src/base/hook.ts';
import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, CreateProgram, Message, NodeEnv, NodeProgram } from '../../src/node/types.ts';
import { SilentSessions } from '../kv/silent-sessions.ts';
import { numbersOf } from '../option-values.ts';
import { NO_REPLICA_BUGS } from '../raft/replica/bugs.ts';
import { Replica, type ReplicaState } from '../raft/replica/replica.ts';
import { ReplicaFront } from '../replicated/front.ts';
import { type BrokerCommand, BrokerMachine, type BrokerOperation } from './machine.ts';
import type { Offsets } from './partitions.ts';
import { LOG_BROKER_OPTIONS } from './settings.ts';

class LogBroker implements NodeProgram {
  readonly #machine: BrokerMachine;
  readonly #replica: Replica;
  readonly #front: ReplicaFront;

  constructor(env: NodeEnv) {
    const { options, bugs, peers } = env;
    const number = numbersOf(LOG_BROKER_OPTIONS, options);
    const [sessionsMax, retained] = [number('sessionsMax'), number('retained')];
    this.#machine = new BrokerMachine({ sessionsMax, retained, bugs });
    this.#replica = new Replica(env, this.#machine, NO_REPLICA_BUGS);
    this.#front = new ReplicaFront(env, this.#replica, peers);
    const silent = new SilentSessions(env, this.#replica, this.#machine);
    hook(this.#machine, 'changed', () => silent.watch());
  }

  start(): void {
    this.#replica.start();
  }

  inspect(): ReplicaState {
    return this.#replica.inspect();
  }

  receive(message: Message): void {
    if (!this.#front.isRequest(message)) return;
    const { body } = message;
    switch (body.type) {
      case 'status':
        this.#front.reply(message, this.#front.status());
        break;
      case 'committed':
      case 'fetch':
        this.#front.read(message, () => this.#front.reply(message, this.#read(body)));
        break;
      default: {
        const command = commandOf(body);
        if (command === null) {
          this.#front.error(message, MaelstromError.notSupported, 'unknown request');
        } else this.#front.propose(message, command, (reply) => this.#reply(message, reply));
      }
    }
  }

  #reply(message: Message, reply: Json): void {
    this.#front.reply(message, reply as Body);
  }

  #read(body: Body): Body {
    const { partitions } = this.#machine;
    const group = String(body['group']);
    if (body.type === 'committed') {
      const keys = body['keys'] as readonly string[];
      const value = Object.fromEntries(keys.map((key) => [key, partitions.committed(group, key)]));
      const starts = Object.fromEntries(keys.map((key) => [key, partitions.startOf(key)]));
      return { type: 'committed_ok', value, starts };
    }
    const { member = null, generation = 0 } = body;
    const known = member === null ? null : partitions.membership(group, String(member));
    if (member !== null && known === null) {
      return { type: 'error', code: MaelstromError.preconditionFailed, text: 'no member' };
    }
    // Whose logs have changed goes on from where the others are done.
    const isBehind = known !== null && known.generation !== generation;
    const from = isBehind ? known.from : (body['from'] as Offsets);
    const value = partitions.fetch(from);
    const now = { generation: known?.generation ?? 0, from };
    if (value !== null) return { type: 'fetch_ok', value, ...now };
    const text = 'some of it is gone';
    return { type: 'error', code: MaelstromError.preconditionFailed, text };
  }
}

/** Null where it is none. */
function commandOf({ type, session, sequence, ...rest }: Body): BrokerCommand | null {
  const { session_ms: lengthMs } = rest;
  if (type === 'open_session') {
    return { kind: 'open-session', ...(isCount(lengthMs) && { lengthMs }) };
  }
  if (!isCount(session)) return null;
  if (type === 'keep_alive') return { kind: 'keep-alive', session };
  if (!isCount(sequence)) return null;
  const operation = operationOf(type, rest);
  return operation && { kind: 'operation', session, sequence, operation };
}

function operationOf(
  f: string,
  body: Readonly<Record<string, Json | undefined>>,
): BrokerOperation | null {
  const { key, value = null, group, keys, generation, offsets } = body;
  if (f === 'send' && typeof key === 'string') return { f, key, value };
  if (typeof group !== 'string') return null;
  if (f === 'join' && Array.isArray(keys)) return { f, group, keys: keys.map(String) };
  if (f !== 'commit' || typeof generation !== 'number') return null;
  return { f, group, generation, offsets: (offsets ?? {}) as Offsets };
}

const isCount = (value: Json | undefined): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 1;

export const createLogBroker: CreateProgram = (env) => new LogBroker(env);
