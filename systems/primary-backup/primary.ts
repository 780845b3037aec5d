// What a node does as the primary of one view: it hands its state over to the backups, and then has
// all of them write an operation before it answers (Alsberg and Day 1976). Reads are operations,
// too, that change nothing. The primary of the next view that serves is one of the backups, or this
// node: so a primary that was replaced finds one that obeys it no more, and answers nobody.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv, NodeId } from '../../src/node/types.ts';
import type { ProposalDone, ReadDone } from '../replicated/log.ts';
import type { Copy, Extent } from './copy.ts';
import type { Settings } from './settings.ts';
import type { View } from './views.ts';

/** Every so many heartbeats, operations are sent again. */
const REPEAT_BEATS = 4;

export class Primary {
  readonly view: number;
  /** How many operations each has on disk; null: it lacks the state of this view. */
  readonly backups: Map<NodeId, number | null>;
  readonly #env: NodeEnv;
  readonly #copy: Copy;
  readonly #settings: Settings;
  /** Whom to tell what becomes of an operation, by its index. */
  readonly #proposals = new Map<number, ProposalDone>();
  /** The latest operations: all that a backup may lack. */
  #recent: Json[] = [];
  #beats = 0;
  /** From then on it serves. */
  isEstablished = false;

  constructor(env: NodeEnv, copy: Copy, settings: Settings, { number, backups }: View) {
    this.#env = env;
    this.#copy = copy;
    this.#settings = settings;
    this.view = number;
    this.backups = new Map(backups.map((node) => [node, null]));
  }

  establish(): void {
    if (this.isEstablished) return;
    this.isEstablished = true;
    this.#env.log('serves', { view: this.view, backups: [...this.backups.keys()] });
  }

  propose(operation: Json, done: ProposalDone): void {
    const copy = this.#copy;
    const lag = copy.index - this.#everywhere();
    if (!this.isEstablished || lag >= this.#settings.lagMax) {
      done({ kind: 'refused', reason: this.isEstablished ? 'busy' : 'not-leader' });
      return;
    }
    copy.write(operation);
    this.#recent.push(operation);
    this.#proposals.set(copy.index, done);
    for (const node of this.backups.keys()) this.#send(node);
    copy.whenDurable(() => this.#progress());
  }

  read(done: ReadDone): void {
    const asks = this.#settings.isSynchronous && !this.#env.bugs.has('unconfirmed-read');
    if (asks) this.propose(null, ({ kind }) => done(kind === 'applied' ? 'ready' : 'unavailable'));
    else done(this.isEstablished ? 'ready' : 'unavailable');
  }

  /** What a backup has in this view is on its disk. */
  heard(node: NodeId, { view, index }: Extent): void {
    if (!this.backups.has(node)) return;
    if (view !== this.view && !this.#env.bugs.has('any-view')) return;
    this.backups.set(node, Math.max(this.backups.get(node) ?? 0, index));
    this.#progress();
  }

  /** Repeats what may have been lost; a state, which is large, ever more rarely. */
  beat(): void {
    const beats = ++this.#beats;
    if ((beats & (beats - 1)) === 0) this.handOver();
    if (beats % REPEAT_BEATS === 0) for (const node of this.backups.keys()) this.#send(node);
  }

  /** There is a later view, and nobody knows what becomes of the operations under way. */
  end(): void {
    for (const done of this.#proposals.values()) done({ kind: 'lost' });
    this.#proposals.clear();
  }

  /**
   * That this node has joined the view must be on its disk first. Else it could be won over by the
   * primary before it, after a crash, for an operation that the new backups will never have.
   */
  handOver(): void {
    if (this.#copy.durable.view !== this.view) return;
    for (const [node, index] of this.backups) {
      if (index === null) this.#env.send(node, { type: 'pb_state', ...this.#copy.contents() });
    }
  }

  /** Sends all operations that a backup is not known to have: some may be lost on the way. */
  #send(node: NodeId): void {
    const index = this.backups.get(node) ?? null;
    if (index === null || index >= this.#copy.index) return;
    const operations = this.#recent.slice(index - this.#copy.index);
    this.#env.send(node, { type: 'pb_write', view: this.view, index, operations });
  }

  /** Operations that the disks of all nodes of the view have. */
  #everywhere(): number {
    return Math.min(this.#copy.durable.index, ...[...this.backups.values()].map(Number));
  }

  /** Carries out and answers what may be answered by now. */
  #progress(): void {
    const copy = this.#copy;
    // The disk may have taken until after the end.
    if (copy.view !== this.view) return;
    const everywhere = this.#everywhere();
    const waits = this.#settings.isSynchronous && !this.#env.bugs.has('answer-first');
    const decided = waits ? everywhere : copy.durable.index;
    while (copy.applied < decided) {
      const result = copy.applyNext();
      this.#proposals.get(copy.applied)?.({ kind: 'applied', result });
      this.#proposals.delete(copy.applied);
    }
    this.#recent.splice(0, this.#recent.length - (copy.index - everywhere));
  }
}
