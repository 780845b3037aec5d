// Every node takes requests and has them done, by itself or by others, as the proxies of a service
// mesh do: there is none that all depend on.
//
//   client ──request─► n1 ──work─► n3   refused, or silent for too long: to n5,
//                         ◄─done──     if the budget allows that
//
// A request changes nothing, so it may be done twice; it is answered once.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Body,
  CreateProgram,
  Message,
  NodeEnv,
  NodeId,
  NodeProgram,
} from '../../src/node/types.ts';
import { inOrder } from '../wire/node-order.ts';
import { Replies } from '../wire/replies.ts';
import { type Health, Pool } from './pool.ts';
import { RetryBudget } from './retry-budget.ts';
import type { Backend } from './schemes.ts';
import { type Settings, settingsOf } from './settings.ts';
import { type Worked, Worker } from './worker.ts';

class LoadBalancer implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #settings: Settings;
  readonly #worker: Worker;
  readonly #pool: Pool;
  readonly #budget: RetryBudget;
  /** Answers to an earlier life must not count for this one. */
  readonly #life: string;
  /** By their names, what is out at others. */
  readonly #open = new Map<string, (worked: Worked | null) => void>();
  #asked = 0;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#life = `${env.id}.${env.random.int(2 ** 31).toString(36)}`;
    this.#replies = new Replies(env);
    this.#settings = settingsOf(env.options);
    this.#budget = new RetryBudget(env.bugs.has('endless-retries'));
    this.#worker = new Worker(env, this.#settings.workMs);
    this.#pool = new Pool(env, inOrder([env.id, ...env.peers]), this.#settings);
  }

  start(): void {
    this.#worker.start();
    this.#check();
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'request':
        void this.#request(message);
        break;
      case 'changes':
        this.#replies.reply(message, { type: 'changes_ok', value: this.#worker.taking.changes });
        break;
      case 'drain':
      case 'restore':
        this.#drain(message);
        break;
      case 'tally': {
        const value = { life: this.#life, ...this.#budget.tally(), ...this.#pool.tally() };
        this.#replies.reply(message, { type: 'tally_ok', value });
        break;
      }
      case 'status':
        this.#replies.reply(message, { type: 'status_ok', role: 'balancer' });
        break;
      case 'check':
        this.#send(src, { type: 'well', ...this.#health() });
        break;
      case 'well':
        this.#pool.heard(src, body as unknown as Health);
        break;
      case 'work':
        this.#worker.work(body['value'] ?? null, (worked) =>
          this.#send(src, { type: 'worked', request: body['request'] ?? null, ...worked }),
        );
        break;
      case 'worked':
        this.#open.get(String(body['request']))?.(body as unknown as Worked);
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  #drain(message: Message): void {
    const { type, value } = message.body;
    const isDone = this.#worker.drain(type === 'drain', Number(value), () =>
      this.#replies.reply(message, { type: 'drain_ok', value: this.#env.id }),
    );
    if (isDone) return;
    const why = 'somebody else was faster';
    this.#replies.error(message, MaelstromError.preconditionFailed, why);
  }

  async #request(message: Message): Promise<void> {
    const { value = null } = message.body;
    const tried = new Set<NodeId>();
    this.#budget.earn();
    let backend = this.#pool.first();
    while (backend !== null) {
      tried.add(backend.id);
      const worked = await this.#ask(backend, value);
      if (worked?.done !== undefined) {
        const answer = { value: worked.done, by: backend.id };
        return this.#replies.reply(message, { type: 'request_ok', value: answer });
      }
      backend = this.#budget.spend() ? this.#pool.another(tried) : null;
      if (backend !== null) this.#env.metrics.count('retries_total');
    }
    const why = 'nobody has done it';
    this.#replies.error(message, MaelstromError.temporarilyUnavailable, why);
  }

  /** Null where there is no answer in time. */
  #ask(backend: Backend, value: Json): Promise<Worked | null> {
    const { clock, bugs } = this.#env;
    const request = `${this.#life}.${++this.#asked}`;
    backend.open++;
    return new Promise((resolve) => {
      const end = (worked: Worked | null): void => {
        timer.cancel();
        this.#open.delete(request);
        if (worked !== null || !bugs.has('lost-connection')) backend.open--;
        resolve(worked);
      };
      const timer = clock.setTimer(this.#settings.patienceMs, () => end(null));
      this.#open.set(request, end);
      this.#send(backend.id, { type: 'work', request, value });
    });
  }

  #check(): void {
    const { clock, id, peers } = this.#env;
    this.#pool.heard(id, this.#health());
    for (const peer of peers) this.#env.send(peer, { type: 'check' });
    clock.setTimer(this.#settings.checkMs, () => this.#check());
  }

  #health(): Health {
    const { taking, waiting } = this.#worker;
    this.#env.metrics.set('requests_waiting', waiting);
    return { isDrained: taking.isDrained, waiting };
  }

  #send(to: NodeId, body: Body): void {
    const { id } = this.#env;
    if (to === id) this.receive({ src: id, dest: id, body });
    else this.#env.send(to, body);
  }
}

export const createLoadBalancer: CreateProgram = (env) => new LoadBalancer(env);
