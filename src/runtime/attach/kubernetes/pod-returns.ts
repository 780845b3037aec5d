// Waits for the pods that Kubernetes starts again. A pod that does not return is no error here: its
// node stays down, and the run's recovery check reports that with `whyDown`.

import type { NodeId } from '../../../node/types.ts';
import type { UnreadyPod } from '../../abilities/orchestrator.ts';
import type { PodContext } from './pod-agent.ts';
import { lastWarningOf } from './pod-events.ts';
import type { PodNode } from './pod-node.ts';
import { failureMsOf, firstProbeMsOf, probeMsOf, startupMsOf } from './pod-probes.ts';
import { backOffMsOf, byName, controllerOf, isReady, unreadyText } from './pods.ts';

/**
 * A pod may wait for the end of another pod's fault, in an init container or behind a pod that has no
 * quorum. This is enough for one that does not.
 */
const BESIDE_FAULT_MS = 30_000;

/** After these, which take the kubelet half a minute, the recovery check takes over. */
const EXITS_MAX = 3;

/**
 * An attached config declares no limit for readiness, and its pod may serve long before it is ready.
 * Kubernetes itself gives up on a rollout after this time (`progressDeadlineSeconds`).
 */
const ATTACHED_READY_MS = 600_000;

export interface ReturnParts {
  readonly context: PodContext;
  readonly nodes: () => readonly PodNode[];
  /** The UIDs of the StatefulSets that start a pod only once the earlier ones are ready. */
  readonly ordered: ReadonlySet<string>;
  /** Whether a network fault acts on this node. */
  readonly isCut: (node: PodNode) => boolean;
}

export class PodReturns {
  readonly #parts: ReturnParts;
  /** By node, the pod for whose start or replacement a wait has already been in vain. */
  readonly #overdue = new Map<PodNode, string>();

  /** Those that did not start beside another fault, until they have. */
  readonly #delayed = new Set<PodNode>();
  /** In some systems only the leader is ready, so the number counts, and not the pods. */
  #readyAtStart = 0;
  readonly #exitsAtHealing = new Map<PodNode, number>();
  #healedAt = 0;

  constructor(parts: ReturnParts) {
    this.#parts = parts;
  }

  noteStart(): void {
    this.#readyAtStart = this.#parts.nodes().filter(({ pod }) => isReady(pod)).length;
  }

  unready(excused: readonly NodeId[]): UnreadyPod | null {
    const all = this.#parts.nodes();
    const unready = all.filter(({ pod, isGone }) => isGone || !isReady(pod));
    const [node] = unready
      .filter((each) => ![each, ...this.#obstacles(each)].some(({ id }) => excused.includes(id)))
      .toSorted((a, b) => b.startedAt - a.startedAt);
    if (node === undefined || all.length - unready.length >= this.#readyAtStart) return null;
    const { limitMs, own, api } = this.#parts.context;
    const isFailing =
      this.#overdue.get(node) === node.pod.metadata.uid ||
      node.exitCount >= (this.#exitsAtHealing.get(node) ?? 0) + EXITS_MAX;
    const isPatient = !own && !isFailing && node.isUp;
    const startMs = isPatient
      ? Math.max(limitMs, ATTACHED_READY_MS) + startupMsOf(node.pod)
      : limitMs;
    const from = isPatient ? Math.max(node.startedAt, this.#healedAt) : node.startedAt;
    const allowedMs = firstProbeMsOf(node.pod) + (isFailing ? 0 : backOffMsOf(node.pod) + startMs);
    return {
      node: node.id,
      text: this.whyDown(node) ?? unreadyText(node.pod),
      startingUntil: from + allowedMs * 1e6,
      probeMs: probeMsOf(node.pod),
      lastWarning: () => lastWarningOf(api.kubectl, node.pod),
    };
  }

  /** A probe that tolerates failures for longer than a start may take is hardly meant to fail. */
  readinessLagMs(): number {
    const lags = this.#parts.nodes().map(({ pod }) => failureMsOf(pod));
    return Math.min(Math.max(...lags), this.#parts.context.limitMs);
  }

  isBlocked(node: PodNode): boolean {
    if (node.isUp) this.#delayed.delete(node);
    return !node.isFaulted && (this.#delayed.has(node) || this.#obstacles(node).length > 0);
  }

  whyDown(node: PodNode): string | undefined {
    const [first] = this.#obstacles(node);
    if (first === undefined) return node.whyDown();
    if (first.isGone) return first.whyDown();
    return `${unreadyText(first.pod)}, so its StatefulSet does not replace pod ${node.pod.metadata.name}`;
  }

  /** Call it after a healing. Once the last fault is over, it waits for every node. */
  async afterHealing(healed?: PodNode): Promise<void> {
    this.#healedAt = this.#parts.context.clock.now();
    for (const node of this.#parts.nodes()) this.#exitsAtHealing.set(node, node.exitCount);
    if (healed !== undefined) await this.#await(healed);
    if (!this.#hasFault) await Promise.all(this.#parts.nodes().map((node) => this.#await(node)));
  }

  get #hasFault(): boolean {
    return this.#parts.nodes().some((node) => node.isFaulted || this.#parts.isCut(node));
  }

  /** The earlier pods of its ordered StatefulSet that are not ready, if it has no pod. */
  #obstacles(node: PodNode): readonly PodNode[] {
    const controller = controllerOf(node.pod)?.uid ?? '';
    if (!node.isGone || !this.#parts.ordered.has(controller)) return [];
    return this.#parts
      .nodes()
      .filter(({ pod }) => controllerOf(pod)?.uid === controller && byName(pod, node.pod) < 0)
      .filter(({ pod, isGone }) => isGone || !isReady(pod));
  }

  async #await(node: PodNode): Promise<void> {
    const { context, isCut } = this.#parts;
    const { watch, clock, limitMs, hurry } = context;
    if (node.isUp && isReady(node.pod)) this.#overdue.delete(node);
    if (this.#overdue.get(node) === node.pod.metadata.uid) return;
    const [start, exits] = [clock.now(), node.exitCount];
    let backOffMs = 0;
    const isOver = (): boolean => {
      // The kubelet's delay doubles with each restart, and says nothing about the server.
      backOffMs ||= backOffMsOf(node.pod);
      const waitedMs = (clock.now() - start) / 1e6;
      const isInVain = waitedMs >= limitMs + backOffMs || node.exitCount >= exits + EXITS_MAX;
      if (isInVain) this.#overdue.set(node, node.pod.metadata.uid);
      if (node.isUp || node.isFaulted || isInVain) return true;
      if (this.#obstacles(node).some((each) => each.isFaulted || isCut(each))) return true;
      if (!this.#hasFault || waitedMs < BESIDE_FAULT_MS + backOffMs) return false;
      this.#delayed.add(node);
      return true;
    };
    await watch.until(isOver, Number.POSITIVE_INFINITY, hurry);
  }
}
