// A data node: a copy of the store, and what the latest view that it knows of has it do with it.
//
//   heartbeats of all ─► view service: "view 4: n5, with n6" ─► n5 joins view 4 ─► its state ─►
//   n6 joins view 4 ─► heartbeats of n5 and n6 ─► view service: "view 4 is established"

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { Body, NodeEnv, NodeId } from '../../src/node/types.ts';
import type { ProposalDone, ReadDone, ReplicatedLog } from '../replicated/log.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { type Contents, Copy, type Extent } from './copy.ts';
import { Primary } from './primary.ts';
import type { Settings } from './settings.ts';
import { Silence } from './silence.ts';
import type { View, Views } from './views.ts';

/** What a data node has on its disk, and how it is. */
export type Heartbeat = Extent & {
  readonly type: 'pb_heartbeat';
  /** It was the primary of this view, has crashed, and knows no more who has what. */
  readonly restarted: boolean;
  /** Nodes that it does not hear. */
  readonly silent: readonly NodeId[];
};

export class Member implements ReplicatedLog {
  readonly prefix = 'pb_';
  readonly copy: Copy;
  readonly settings: Settings;
  readonly #env: NodeEnv;
  readonly #silence: Silence;
  #view: View = { number: 0, primary: null, backups: [] };
  /** Null where this node is none. */
  primary: Primary | null = null;
  /** Operations that it had and the others went on without, when it last joined them. */
  lost = 0;

  constructor(env: NodeEnv, machine: StateMachine, settings: Settings) {
    this.#env = env;
    this.settings = settings;
    this.copy = new Copy(env, machine);
    this.#silence = new Silence(env.peers);
  }

  get leader(): NodeId | null {
    return this.#view.primary;
  }

  /** Never this node, or clients would stay with a primary that hears nobody. */
  get elsewhere(): NodeId | null {
    return this.leader === this.#env.id ? null : this.leader;
  }

  start(): void {
    this.copy.load();
    this.#beat();
  }

  receive(from: NodeId, body: Body): void {
    this.#silence.heard(from);
    switch (body.type) {
      case 'pb_heartbeat':
        this.primary?.heard(from, body as Heartbeat);
        break;
      case 'pb_views':
        this.#learn(body as Body & Views);
        break;
      case 'pb_state':
        this.#join(body as Body & Contents);
        break;
      case 'pb_write':
        this.#write(from, body);
        break;
    }
  }

  propose(operation: Json, done: ProposalDone): void {
    if (this.primary === null) done({ kind: 'refused', reason: 'not-leader' });
    else this.primary.propose(operation, done);
  }

  read(done: ReadDone): void {
    if (this.primary === null) done('unavailable');
    else this.primary.read(done);
  }

  status(): JsonObject {
    const { copy, primary, leader, lost } = this;
    const { view, index } = copy;
    const isBackup = this.#view.number === view && this.#view.backups.includes(this.#env.id);
    const role = primary?.isEstablished ? 'primary' : isBackup ? 'backup' : 'spare';
    return { role, leader, view, index, lost };
  }

  #beat(): void {
    this.#env.clock.setTimer(this.settings.heartbeatMs, () => this.#beat());
    this.#silence.beat();
    this.primary?.beat();
    this.#report(this.#env.peers);
  }

  #report(nodes: readonly NodeId[]): void {
    const { number, primary } = this.#view;
    const isNamed = primary === this.#env.id && number === this.copy.view;
    const heartbeat: Heartbeat = {
      type: 'pb_heartbeat',
      ...this.copy.durable,
      restarted: isNamed && this.primary === null,
      silent: this.#silence.nodes(),
    };
    for (const node of nodes) this.#env.send(node, heartbeat);
  }

  /** The service has named a view, or established it. */
  #learn({ named, established }: Views): void {
    if (named.number < this.#view.number) return;
    this.#view = named;
    if (this.primary !== null && this.primary.view < named.number) this.#stepDown();
    if (named.primary !== this.#env.id) return;
    if (named.number > this.copy.view) {
      this.copy.begin(named.number);
      this.primary = new Primary(this.#env, this.copy, this.settings, named);
      this.#joined();
    } else if (named.number === established.number) this.primary?.establish();
  }

  /** The primary of a view hands its state over. One that comes late, or again, is no news. */
  #join(contents: Body & Contents): void {
    if (contents.view <= this.copy.view) return;
    this.#stepDown();
    const keepsOld = this.#env.bugs.has('keep-old-state');
    const state = keepsOld ? this.copy.contents().state : contents.state;
    this.lost = this.copy.install({ ...contents, state });
    this.#env.log('joined', { view: contents.view, lost: this.lost });
    this.#joined();
  }

  /** All are told at once: until the service has heard it, nobody is served. */
  #joined(): void {
    this.copy.whenDurable(() => {
      this.primary?.handOver();
      this.#report(this.#env.peers);
    });
  }

  #stepDown(): void {
    this.primary?.end();
    this.primary = null;
  }

  /** Operations that come early, or again, are left out: the primary repeats what is missing. */
  #write(primary: NodeId, { view, index, operations }: Body): void {
    const { copy } = this;
    const { bugs } = this.#env;
    if (view !== copy.view) return;
    const known = bugs.has('order-of-arrival') ? 0 : copy.index - Number(index);
    if (known < 0) return;
    for (const operation of (operations as readonly Json[]).slice(known)) {
      copy.write(operation);
      copy.applyNext();
    }
    copy.whenDurable(() => this.#report([primary]));
  }
}
