// One node: a pod, and then each pod that replaces it.

import { HarnessError } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Stall } from '../../abilities/remote.ts';
import type { StartWait } from '../../lifecycle/start-wait.ts';
import { type NodeLog, quoteLog } from '../../observation/node-log.ts';
import type { Address, NodeState } from '../../types.ts';
import { LEASE_MS } from './agent-container.ts';
import { PodAgent, type PodContext } from './pod-agent.ts';
import type { Deletion } from './pod-deleter.ts';
import { podFacilities } from './pod-facilities.ts';
import { PodLog } from './pod-log.ts';
import {
  AGENT_MEMORY,
  mayBeKilledForAgent,
  mayHaveEndedForAgent,
  memoryLimit,
} from './pod-memory.ts';
import type { PodNetwork } from './pod-network.ts';
import { PodPorts } from './pod-ports.ts';
import type { PodWatch } from './pod-watch.ts';
import {
  checkSafety,
  controllerOf,
  exitCount,
  isLive,
  lastingStatuses,
  type Pod,
  restartsAfter,
  serverStatus,
  unreadyText,
} from './pods.ts';

/** The time for the API to show a deletion that explains a lost agent. */
const EXPLANATION_MS = 5_000;

export interface PodNodeParts extends PodContext {
  readonly id: NodeId;
  readonly log: NodeLog;
  readonly network: PodNetwork;
  /** A container or pod ended, and no fault caused it. */
  readonly onExit: (exit: PodExit) => void;
  readonly onFailure: (error: unknown) => void;
  /** Where connections go instead of to the pod itself, by port. */
  readonly targets?: ReadonlyMap<number, Address> | undefined;
}

export interface PodExit {
  readonly reason: string;
  readonly mayBeFromAgent: boolean;
  readonly isRestarted: boolean;
}

/** A pod that has been deleted, and whose server may still run. */
export interface Ending {
  isOver(): boolean;
  lastSeen(): Pod;
  /** Call it once the server has ended. */
  close(): Promise<void>;
}

interface Incarnation {
  pod: Pod;
  readonly agent: PodAgent;
  readonly log: PodLog;
  /** By container. */
  readonly exits: Map<string, number>;
  listening: readonly number[];
  isAttached: boolean;
  isDeletedByOrdeal: boolean;
  /** Its controller deletes it at Ordeal's request. */
  isRolledOut: boolean;
  isGone: boolean;
}

export class PodNode {
  readonly ports: PodPorts;
  readonly #parts: PodNodeParts;
  readonly #incarnations: Incarnation[] = [];
  #current: Incarnation;
  #next: Incarnation | null = null;
  #attaching: Promise<unknown> = Promise.resolve();
  /** Set until the fault is healed, with the incarnation of the server that it has hit. */
  #fault: { readonly life: string | null } | null = null;
  /** Whether a finalizer of Ordeal's keeps its deleted pod from being replaced. */
  isHeld = false;
  /** When one of its containers last ended or began, or it was last healed without a pod. */
  startedAt = Number.NEGATIVE_INFINITY;
  /** The exits of its containers that no fault caused. */
  exitCount = 0;

  constructor(parts: PodNodeParts, pod: Pod) {
    this.#parts = parts;
    this.ports = new PodPorts(parts.api.attachment.ports, () =>
      this.agent.isClosed ? [] : this.#current.listening,
    );
    this.#current = this.#incarnate(
      pod,
      new PodLog(parts.api, parts.log, parts.own ? undefined : pod),
    );
    this.#begin(this.#current, pod);
    for (const status of lastingStatuses(pod)) {
      this.#current.exits.set(status.name, exitCount(status));
    }
  }

  get id(): NodeId {
    return this.#parts.id;
  }

  get log(): NodeLog {
    return this.#parts.log;
  }

  get watch(): PodWatch {
    return this.#parts.watch;
  }

  get isUp(): boolean {
    return this.state().status === 'running';
  }

  get isFaulted(): boolean {
    return this.#fault !== null;
  }

  get pod(): Pod {
    return this.#current.pod;
  }

  get isGone(): boolean {
    return this.#current.isGone;
  }

  get agent(): PodAgent {
    return this.#current.agent;
  }

  get stalls(): readonly Stall[] {
    return this.#incarnations.flatMap(({ agent }) => agent.tunnel.heartbeat.stalls);
  }

  async attach(): Promise<void> {
    const { network, id, targets } = this.#parts;
    await this.ports.open((socket, port) =>
      this.agent.tunnel.carry(socket, targets?.get(port) ?? { host: network.addressOf(id), port }),
    );
    await this.#attach(this.#current);
  }

  whyDown(): string | undefined {
    if (this.state().status !== 'down') return undefined;
    const { running } = serverStatus(this.pod, this.#parts.api.attachment)?.state ?? {};
    const pod = `pod ${this.pod.metadata.name}`;
    if (this.isGone) {
      const { name } = this.pod.metadata;
      const next = this.watch.pods.find((each) => each.metadata.name === name && isLive(each));
      return next ? unreadyText(next) : `${pod} has no running replacement`;
    }
    if (running === undefined) return unreadyText(this.pod);
    return this.agent.obstacle ?? `Ordeal is not attached to ${pod}`;
  }

  get startWait(): StartWait {
    const { id: node, limitMs } = this.#parts;
    const look: StartWait['look'] = () => ({ limitMs, problem: this.agent.obstacle });
    return { node, name: `the agent in ${node}`, look };
  }

  /** To be called after each change of the pods. */
  update(): void {
    if (this.isGone) return;
    const pod = this.watch.latest(this.pod);
    if (pod === undefined || !isLive(pod)) this.#noteDeletion(pod);
    else this.#noteStatus(pod);
  }

  #noteStatus(pod: Pod): void {
    const { api, log, onExit } = this.#parts;
    const current = this.#current;
    const restarts = (each: Pod): number => serverStatus(each, api.attachment)?.restartCount ?? 0;
    const hasRestarted = restarts(pod) > restarts(current.pod);
    const changes = (each: Pod): number =>
      lastingStatuses(each).reduce(
        (sum, status) => sum + status.restartCount + exitCount(status),
        0,
      );
    if (changes(pod) > changes(current.pod)) this.startedAt = this.#parts.clock.now();
    current.pod = pod;
    if (current.isDeletedByOrdeal) return;
    for (const status of lastingStatuses(pod)) {
      const end = status.state?.terminated ?? status.lastState?.terminated;
      const how = end === undefined ? '' : ` with code ${end.exitCode} (${end.reason})`;
      for (let count = current.exits.get(status.name) ?? 0; count < exitCount(status); count++) {
        current.exits.set(status.name, count + 1);
        this.exitCount++;
        const isServer = status === serverStatus(pod, api.attachment);
        if (isServer) log.reportEnd({ code: end?.exitCode ?? null, signal: null });
        const words = isServer ? `; ${quoteLog(log)}` : '';
        onExit({
          reason: `container ${status.name} of pod ${pod.metadata.name} exited${how}${words}`,
          mayBeFromAgent: mayBeKilledForAgent(pod, status),
          isRestarted: restartsAfter(pod, end?.exitCode),
        });
      }
    }
    if (hasRestarted) log.beginIncarnation();
    current.log.follow(pod);
  }

  /** `last` is absent if the pod has already left the API. */
  #noteDeletion(last: Pod | undefined): void {
    const { network, id, own, log, onExit, onFailure } = this.#parts;
    const current = this.#current;
    const { name, uid } = current.pod.metadata;
    current.isGone = true;
    current.agent.tunnel.heartbeat.stop();
    if (!this.isHeld) network.expectReplacement(id).catch(onFailure);
    if (current.isRolledOut) log.note('pod-deleted', `${name} (${uid}), in a rollout`);
    if (current.isDeletedByOrdeal || current.isRolledOut) return;
    onExit({
      reason: `pod ${name} was deleted, evicted or relabelled, but not by Ordeal`,
      mayBeFromAgent: last !== undefined && mayHaveEndedForAgent(last),
      // In a namespace that others use too, a person may have interfered with the run.
      isRestarted: own !== undefined && controllerOf(current.pod) !== undefined,
    });
  }

  /** Lets the kubelet start the agent together with a replacement that has no address yet. */
  prepare(pod: Pod): void {
    if (this.#next?.pod.metadata.uid === pod.metadata.uid) return;
    this.#next = this.#incarnate(pod, new PodLog(this.#parts.api, this.#parts.log));
    this.#next.agent.add().catch(() => undefined);
  }

  /** The pod must have an address. */
  adopt(pod: Pod): void {
    const { api, log, network, id, needs, onFailure } = this.#parts;
    this.agent.close();
    const early = this.#next?.pod.metadata.uid === pod.metadata.uid ? this.#next : null;
    const next = early ?? this.#incarnate(pod, new PodLog(api, log));
    this.#next = null;
    this.startedAt = this.#parts.clock.now();
    this.#begin(next, pod);
    const attach = async (): Promise<void> => {
      checkSafety(pod, needs);
      await this.ports.update();
      await network.move(id, pod.status.podIP ?? '');
      await this.#attach(next);
    };
    this.#attaching = attach().catch((error) => next.isGone || onFailure(error));
    this.update();
  }

  state(): NodeState {
    const { agent, isAttached } = this.#current;
    const life = this.#life;
    const isReplaced = this.#fault !== null && life !== null && life !== this.#fault.life;
    const isUp = life !== null && isAttached && !agent.isClosed;
    return {
      ...(isUp ? { status: 'running', life } : { status: 'down', life: null }),
      ...(isReplaced && { isReplaced }),
    };
  }

  get #life(): string | null {
    const { pod, isGone } = this.#current;
    const server = serverStatus(pod, this.#parts.api.attachment);
    if (isGone || server?.state?.running === undefined) return null;
    return `${pod.metadata.uid}/${server.restartCount}`;
  }

  beginFault(): void {
    this.#fault = { life: this.#life };
  }

  endFault(): void {
    if (this.#fault !== null && this.isGone) this.startedAt = this.#parts.clock.now();
    this.#fault = null;
    this.isHeld = false;
  }

  /** The next exit of each running container is a fault's effect. */
  expectExits(): void {
    const { pod, exits } = this.#current;
    for (const status of lastingStatuses(pod))
      if (status.state?.running) exits.set(status.name, exitCount(status) + 1);
  }

  expectDeletion(): void {
    this.#current.isRolledOut = true;
  }

  /** Resolves once `send` has deleted the pod in the API. */
  async deleteWith({ isForced, isHeld }: Deletion, send: () => Promise<void>): Promise<Ending> {
    const { api, watch, log } = this.#parts;
    const current = this.#current;
    const { name, uid } = current.pod.metadata;
    current.isDeletedByOrdeal = true;
    // Set first, so that healing releases the pod even if the deletion fails.
    this.isHeld = isHeld;
    await send().catch((error: unknown) => {
      current.isDeletedByOrdeal = false;
      throw error;
    });
    // From now on, silence is the fault's effect and not a stalled tunnel.
    current.agent.tunnel.heartbeat.stop();
    log.note('pod-deleted', `${name} (${uid}), ${isForced ? 'forced' : 'graceful'}`);
    let last = current.pod;
    return {
      isOver() {
        const listed = watch.latest(current.pod);
        last = listed ?? last;
        const runs = listed !== undefined && !(isHeld && current.isGone && hasEnded(listed));
        // After a forced deletion, the server outlives the pod's entry in the API.
        return !runs && !current.log.isOpen;
      },
      lastSeen: () => last,
      close: async () => {
        if (!current.isGone && current === this.#current) this.#noteDeletion(last);
        // Polls quickly, because the replacement has no faults until its agent runs.
        if (!isHeld) void watch.until(() => this.#current !== current, this.#parts.limitMs);
        current.agent.close();
        const code = serverStatus(last, api.attachment)?.state?.terminated?.exitCode ?? null;
        if (current === this.#current) log.reportEnd({ code, signal: null, isStopping: true });
        await this.ports.update();
      },
    };
    function hasEnded(pod: Pod): boolean {
      return serverStatus(pod, api.attachment)?.state?.running === undefined;
    }
  }

  /** See `PodAgent.release`. */
  async detach(): Promise<boolean> {
    await this.#attaching;
    await this.ports.close();
    for (const { log } of this.#incarnations) log.close();
    if (this.#parts.own === undefined) return await this.agent.release();
    // Its rules go with its namespace.
    this.agent.close();
    return true;
  }

  #incarnate(pod: Pod, log: PodLog): Incarnation {
    const { onFailure } = this.#parts;
    const incarnation: Incarnation = {
      pod,
      log,
      agent: new PodAgent(
        this.#parts,
        pod,
        (reason) => void this.#lost(incarnation, reason).catch(onFailure),
      ),
      exits: new Map(),
      listening: [],
      isAttached: false,
      isDeletedByOrdeal: false,
      isRolledOut: false,
      isGone: false,
    };
    return incarnation;
  }

  #begin(incarnation: Incarnation, pod: Pod): void {
    incarnation.pod = pod;
    this.#current = incarnation;
    this.#incarnations.push(incarnation);
    this.#parts.log.beginIncarnation();
    this.#parts.log.note(
      'pod',
      `${pod.metadata.name} (${pod.metadata.uid}) at ${pod.status.podIP}`,
    );
  }

  async #attach(incarnation: Incarnation): Promise<void> {
    const { network, id, needs, own, targets, onFailure } = this.#parts;
    const { pod } = incarnation;
    const [agent] = await Promise.all([incarnation.agent.start(), own?.signals?.prepare(pod)]);
    const facilities = await podFacilities(agent, pod.metadata.name, needs);
    await network.join(id, { agent, facilities, pod, isLost: () => incarnation.agent.isClosed });
    incarnation.listening = [...(targets?.keys() ?? [])];
    await agent.watchPorts((ports) => {
      if (targets === undefined) incarnation.listening = ports;
      this.ports.update().catch(onFailure);
    });
    await this.ports.update();
    incarnation.isAttached = true;
  }

  async #lost(incarnation: Incarnation, reason: string): Promise<void> {
    await this.ports.update();
    const isExplained = (): boolean => incarnation.isDeletedByOrdeal || incarnation.isGone;
    if (await this.#parts.watch.until(isExplained, EXPLANATION_MS)) return;
    const memory = Number.isFinite(memoryLimit(incarnation.pod))
      ? `, and the memory limit (${AGENT_MEMORY})`
      : '';
    throw new HarnessError({
      message: `lost the connection to the agent in pod ${incarnation.pod.metadata.name}: ${reason}`,
      hint: `check the connection to the cluster${memory}; the pod's network faults expire after ${LEASE_MS / 1_000} s`,
    });
  }
}
