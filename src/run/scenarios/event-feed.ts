// Names what the nodes do as events: role changes, declared moments, log lines and file operations.

import type { Secrets } from '../../base/secrets/secrets.ts';
import { clip, sanitize } from '../../base/text.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import {
  type FileDecision,
  type FileOperation,
  isRoutine,
} from '../../runtime/abilities/points.ts';
import { isEvent } from '../../runtime/observation/node-events.ts';
import type { Cluster, ClusterSpec } from '../../runtime/types.ts';
import type { Moment } from '../../system/system.ts';
import { namePattern } from '../points/files/file-pattern.ts';
import { logTemplate } from './log-template.ts';

/** An event's name comes from a log line of any length, but must stay readable in a list. */
const NAME_LENGTH_MAX = 160;

/** In a simulation it runs inside a node's turn, so it may only take notes and set timers. */
export type EventListener = (node: NodeId, event: string, line?: string) => void;

export class EventFeed {
  /** This node is about to be killed, so its next file operation must not take effect. */
  doomed: NodeId | null = null;
  /** A file operation takes effect when this resolves. */
  hold: ((node: NodeId, event: string) => Promise<void>) | undefined;
  readonly gate: ClusterSpec['gate'] = {
    attach: () => undefined,
    absorbs: () => false,
    file: (operation) => this.#file(operation),
    holdFile: (operation) => this.hold?.(operation.node, this.#fileEvent(operation)),
    ignoresRoutine: true,
  };
  readonly #moments: readonly Moment[];
  readonly #secrets: Secrets | undefined;
  /** The last role that each node reported. */
  readonly #roles = new Map<NodeId, string>();
  #nodes: readonly NodeId[] = [];
  #listener: EventListener | null = null;

  constructor(moments: readonly Moment[], secrets: Secrets | undefined) {
    this.#moments = moments;
    this.#secrets = secrets;
  }

  /** There is one listener at a time. It does not get the events of helper services. */
  listen({ nodes, observation }: Cluster, listener: EventListener, signal: AbortSignal): void {
    this.#nodes = nodes;
    const notify: EventListener = (node, event, line) => {
      if (!signal.aborted && nodes.includes(node)) listener(node, event, line);
    };
    this.#listener = notify;
    observation?.watch?.((node, verb, what) => {
      for (const { name, event } of this.#moments)
        if (isEvent(event, verb, what)) notify(node, `moment ${name}`);
      if (verb !== 'logs') return;
      notify(node, `logs ${logTemplate(what, nodes, this.#secrets) ?? ''}`, what);
    }, signal);
  }

  polled(statuses: Statuses): void {
    for (const [node, status] of statuses) {
      if (status === null) continue;
      const before = this.#roles.get(node) ?? status.role;
      this.#roles.set(node, status.role);
      if (before !== status.role) this.#listener?.(node, `becomes ${this.#safe(status.role)}`);
    }
  }

  #file(operation: FileOperation): FileDecision {
    const { node } = operation;
    if (node === this.doomed) return 'stop';
    if (!isRoutine(operation)) this.#listener?.(node, this.#fileEvent(operation));
    return 'pass';
  }

  #fileEvent({ name, path, target }: FileOperation): string {
    const paths = (target === undefined ? [path] : [path, target]).map((each) =>
      this.#pattern(each),
    );
    return `file ${name} ${paths.join(' to ')}`;
  }

  #pattern(path: string): string {
    const anonymous = this.#safe(path).replace(/[a-z\d]+/gi, (word) =>
      this.#nodes.includes(word) ? '*' : word,
    );
    return anonymous.split('/').map(namePattern).join('/');
  }

  #safe(text: string): string {
    return clip(sanitize(this.#secrets?.redact(text) ?? text), NAME_LENGTH_MAX);
  }
}
