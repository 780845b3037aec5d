// Ends sessions whose clients have been silent for too long. Every node watches them by its own
// clock, and the leader has the end carried out by all, so that they agree on who lives.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv } from '../../src/node/types.ts';
import { type Lease, LeaseWatch } from '../replicated/lease-watch.ts';
import type { ReplicatedLog } from '../replicated/log.ts';
import type { KvCommand, KvMachine } from './machine.ts';

/** Anything whose sessions end as those of the key–value store do. */
type Machine = Pick<KvMachine, 'leases'> & { apply(index: number, command: Json): Json };

/** How often a node looks, while there are such sessions. */
const LOOK_MS = 25;

export class SilentSessions {
  readonly #env: NodeEnv;
  readonly #log: ReplicatedLog;
  readonly #machine: Machine;
  readonly #watch = new LeaseWatch();
  /** Ends that are proposed and not decided yet: a log that is behind needs no more of them. */
  readonly #ending = new Set<string>();
  #isWatching = false;

  constructor(env: NodeEnv, log: ReplicatedLog, machine: Machine) {
    this.#env = env;
    this.#log = log;
    this.#machine = machine;
  }

  /** To be called when there may be a new session. */
  watch(): void {
    if (this.#isWatching || this.#machine.leases().next().done === true) return;
    this.#isWatching = true;
    this.#env.clock.setTimer(LOOK_MS, () => {
      this.#isWatching = false;
      this.#look();
      this.watch();
    });
  }

  #look(): void {
    const { bugs, clock, id } = this.#env;
    for (const lease of this.#watch.due(this.#machine.leases(), clock.monotonic())) {
      if (bugs.has('own-clock-sessions')) this.#machine.apply(0, endOf(lease));
      else if (this.#log.leader === id) this.#end(lease);
    }
  }

  #end(lease: Lease): void {
    const end = `${lease.key} ${lease.generation}`;
    if (this.#ending.has(end)) return;
    this.#ending.add(end);
    this.#env.log('session-ends', { session: lease.key });
    this.#log.propose(endOf(lease), () => this.#ending.delete(end));
  }
}

function endOf({ key, generation }: Lease): KvCommand {
  return { kind: 'end-session', session: Number(key), heard: Number(generation) };
}
