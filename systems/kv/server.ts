// Serves clients of the key–value store from a replicated log, whatever protocol that has.

import { hook } from '../../src/base/hook.ts';
import { extended, type Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, Message, NodeEnv } from '../../src/node/types.ts';
import { ReplicaFront } from '../replicated/front.ts';
import type { ReplicatedLog } from '../replicated/log.ts';
import type { KvCommand, KvMachine, KvResponse } from './machine.ts';
import { parseRequest } from './requests.ts';
import { SilentSessions } from './silent-sessions.ts';
import { Watches } from './watches.ts';

/** What a watch of a list is answered: `next` is the place that the next one may begin at. */
export type WatchAnswer = { readonly events: readonly Json[]; readonly next: number };

export class KvServer {
  readonly #env: NodeEnv;
  readonly #log: ReplicatedLog;
  readonly #machine: KvMachine;
  readonly #front: ReplicaFront;
  readonly #watches: Watches;

  /** `machine` is what `log` carries its commands out on. All other nodes are replicas, too. */
  constructor(env: NodeEnv, log: ReplicatedLog, machine: KvMachine) {
    this.#env = env;
    this.#log = log;
    this.#machine = machine;
    this.#front = new ReplicaFront(env, log, env.peers);
    this.#watches = new Watches(env, (message, value) => {
      this.#front.reply(message, { type: 'watch_ok', value });
    });
    const silent = new SilentSessions(env, log, machine);
    hook(machine, 'changed', () => this.#watches.look());
    hook(machine, 'leased', () => silent.watch());
  }

  /** Takes what comes from clients and from other replicas. */
  receive(message: Message): void {
    if (this.#front.isRequest(message)) this.#serve(message);
  }

  #serve(message: Message): void {
    const request = parseRequest(message.body);
    switch (request.kind) {
      case 'read':
        this.#read(message, request.key);
        break;
      case 'watch':
        this.#watch(message, request.key, request.after);
        break;
      case 'watch-node':
        this.#watchNode(message, request.key, request.place);
        break;
      case 'command':
        this.#command(message, request.command);
        break;
      case 'status':
        this.#front.reply(message, this.#front.status());
        break;
      case 'malformed':
        this.#front.error(message, MaelstromError.malformedRequest, request.why);
        break;
      case 'unsupported':
        this.#front.error(message, MaelstromError.notSupported, 'unknown request type');
        break;
    }
  }

  /**
   * Any node serves reads: it answers once it has applied all that was done before it was asked.
   */
  #read(message: Message, key: string): void {
    this.#front.read(message, () => {
      this.#answer(message, { type: 'read_ok', value: this.#machine.read(key) });
    });
  }

  /** A node that is behind has less than `place`, and the watch waits for what comes after that. */
  #watch(message: Message, key: string, place: number): void {
    const list = (): readonly Json[] => {
      const value = this.#machine.read(key);
      return Array.isArray(value) ? value : [];
    };
    const isLate = place > 0 && this.#env.bugs.has('watch-after-read');
    const after = isLate ? list().length : place;
    const news = (): WatchAnswer | null => {
      const events = list().slice(after);
      return events.length === 0 ? null : { events, next: after + events.length };
    };
    this.#wait(message, news, { events: [], next: after });
  }

  /** A node that is behind may not have it yet: whoever is told that it is gone looks again. */
  #watchNode(message: Message, key: string, place: number): void {
    const isThere = (): boolean => this.#machine.nodes(key).some((node) => node.place === place);
    this.#wait(message, () => (isThere() ? null : true), false);
  }

  /** Any node tells what has changed, unless it would be the last to hear of it. */
  #wait(message: Message, news: () => Json, none: Json): void {
    if (this.#log.leader !== null) this.#watches.add(message, news, none);
    else this.#front.unavailable(message, 'no leader is known');
  }

  #command(message: Message, command: KvCommand): void {
    this.#front.propose(message, command, (response) => {
      this.#answer(message, response as KvResponse);
    });
  }

  #answer(message: Message, body: Body): void {
    const { place } = this.#log;
    this.#front.reply(message, place === undefined ? body : extended(body, { place }));
  }
}
