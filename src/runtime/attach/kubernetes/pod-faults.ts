// Ends, pauses and restarts the pods of nodes. What is possible depends on `Ownership`.

import { CapabilityError, HarnessError } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Processes, Shutdown } from '../../abilities/processes.ts';
import type { NodeState } from '../../types.ts';
import type { PodSignals } from './namespace/pod-signals.ts';
import type { PodContext } from './pod-agent.ts';
import { type Deletion, PodDeleter } from './pod-deleter.ts';
import type { PodNetwork } from './pod-network.ts';
import type { Ending, PodNode } from './pod-node.ts';
import type { PodReturns } from './pod-returns.ts';
import { checkSafety, controllerOf, graceMsOf, type Pod, shutdownOf } from './pods.ts';

/** The kubelet looks at its containers once a second, and then reports to the API server. */
const STATUS_LAG_MS = 3_000;

export interface FaultParts {
  readonly context: PodContext;
  readonly network: PodNetwork;
  readonly returns: PodReturns;
  readonly nodeOf: (id: NodeId) => PodNode;
}

export class PodFaults implements Processes {
  readonly #parts: FaultParts;
  readonly #deleter: PodDeleter;
  /** By node, its pod as it was when its processes were stopped. */
  readonly #paused = new Map<NodeId, Pod>();

  constructor(parts: FaultParts) {
    const { api, clock, own } = parts.context;
    this.#parts = parts;
    this.#deleter = new PodDeleter(api, clock, own?.namespace);
  }

  /** A pause is read from the machine's processes, except in a poll. */
  async stateOf(id: NodeId, isPoll = false): Promise<NodeState> {
    const state = this.#parts.nodeOf(id).state();
    const pod = this.#paused.get(id);
    if (pod === undefined || state.status !== 'running' || state.isReplaced) return state;
    if (isPoll || (await this.#signals(id).send(pod, 'LOOK')) > 0)
      return { ...state, status: 'paused' };
    // The kubelet may have killed it for a probe, which its status shows a moment later.
    const node = this.#parts.nodeOf(id);
    await node.watch.until(() => node.state().life !== state.life, STATUS_LAG_MS);
    return node.state();
  }

  async kill(id: NodeId): Promise<void> {
    await this.#delete(id, true, true);
  }

  terminate(id: NodeId): Promise<Shutdown | null> {
    return this.#delete(id, false, true);
  }

  async replace(id: NodeId): Promise<void> {
    await this.#delete(id, false, false);
  }

  async crash(id: NodeId): Promise<void> {
    const node = this.#parts.nodeOf(id);
    const { life } = node.state();
    node.beginFault();
    if (life === null) return;
    await this.#stopProcesses(node);
    node.expectExits();
    await this.#killProcesses(node, node.pod);
    node.log.note('killed', `the containers of pod ${node.pod.metadata.name}`);
    await this.#require(node, () => node.state().life !== life, 'was not reported as ended');
  }

  /** Resolves when its server has ended. `mayHold`: it is to stay down until `restart`. */
  async #delete(id: NodeId, isForced: boolean, mayHold: boolean): Promise<Shutdown | null> {
    const { context, nodeOf } = this.#parts;
    const { api, clock, own } = context;
    const node = nodeOf(id);
    checkSafety(node.pod, ['kill']);
    node.beginFault();
    const signals = isForced && !node.isGone ? own?.signals : undefined;
    // A Deployment replaces a held pod anyway.
    const isHeld = mayHold && own !== undefined && controllerOf(node.pod)?.kind === 'StatefulSet';
    const { pod } = node;
    const start = clock.now();
    const ending = await this.#beginDeletion(
      node,
      { isForced, isHeld },
      signals !== undefined,
    ).catch(async (error: unknown) => {
      await this.#undo(node, pod);
      throw error;
    });
    if (ending === null) return null;
    if (signals) await this.#killProcesses(node, pod);
    else {
      if (this.#paused.has(id)) await this.#continue(id);
      const graceMs = isForced ? 0 : graceMsOf(pod);
      await this.#require(node, ending.isOver, 'did not end after its deletion', graceMs);
    }
    const tookMs = (clock.now() - start) / 1e6;
    await ending.close();
    return isForced ? null : shutdownOf(ending.lastSeen(), api.attachment, tookMs);
  }

  /** Null if the pod is already gone. */
  async #beginDeletion(node: PodNode, deletion: Deletion, stops: boolean): Promise<Ending | null> {
    // A stopped server cannot react to the kubelet's SIGTERM, and the kubelet does not restart it.
    if (stops) await this.#stopProcesses(node);
    // A crash since the last poll, and the counters of its links, would disappear with the pod.
    await Promise.all([node.watch.refresh(), this.#parts.network.saveCounters(node.id)]);
    if (node.isGone) return null;
    return await node.deleteWith(deletion, () => this.#deleter.delete(node.pod, deletion));
  }

  /** After a failed deletion, as far as the cluster still answers. The caller reports the failure. */
  async #undo(node: PodNode, pod: Pod): Promise<void> {
    const { own } = this.#parts.context;
    if (this.#paused.has(node.id)) return;
    await Promise.allSettled([
      own?.signals?.send(pod, 'SIGCONT'),
      node.isHeld && own?.namespace.release([pod.metadata.name]),
    ]);
    node.endFault();
  }

  /** A machine does not list the processes of a runtime such as gVisor, and the fault would miss. */
  async #stopProcesses(node: PodNode): Promise<void> {
    const { life } = node.state();
    if ((await this.#signals(node.id).send(node.pod, 'SIGSTOP')) > 0 || life === null) return;
    if (await node.watch.until(() => node.state().life !== life, STATUS_LAG_MS)) return;
    const message = `the signal pod found no process of pod ${node.pod.metadata.name}`;
    throw new HarnessError({ message });
  }

  async #killProcesses(node: PodNode, pod: Pod): Promise<void> {
    const { clock, limitMs } = this.#parts.context;
    const deadline = clock.now() + limitMs * 1e6;
    const signals = this.#signals(node.id);
    this.#paused.delete(node.id);
    while ((await signals.send(pod, 'SIGKILL')) > 0) {
      if (clock.now() > deadline)
        throw new HarnessError({ message: `pod ${pod.metadata.name} outlived SIGKILL` });
    }
  }

  async #require(node: PodNode, holds: () => boolean, text: string, moreMs = 0): Promise<void> {
    const { limitMs, hurry } = this.#parts.context;
    const { name } = node.pod.metadata;
    if (await node.watch.until(holds, limitMs + moreMs, hurry)) return;
    hurry.throwIfAborted();
    throw new HarnessError({
      message: `pod ${name} ${text} within ${(limitMs + moreMs) / 1_000} s`,
    });
  }

  /** Kubernetes starts the node. This only stops preventing that, and waits. */
  async restart(id: NodeId): Promise<void> {
    const { context, network, nodeOf, returns } = this.#parts;
    const node = nodeOf(id);
    if (node.isHeld) {
      await network.expectReplacement(id);
      await context.own?.namespace.release([node.pod.metadata.name]);
    }
    // The run also calls this after a restart by the kubelet, which does not end a pause.
    if (!this.#paused.has(id)) node.endFault();
    await returns.afterHealing(node);
  }

  async pause(id: NodeId): Promise<void> {
    const node = this.#parts.nodeOf(id);
    if (this.#paused.has(id)) return;
    node.beginFault();
    this.#paused.set(id, node.pod);
    if (node.isUp) await this.#stopProcesses(node);
  }

  async resume(id: NodeId): Promise<void> {
    const node = this.#parts.nodeOf(id);
    await this.#continue(id);
    node.endFault();
    await this.#parts.returns.afterHealing(node);
  }

  async #continue(id: NodeId): Promise<void> {
    const pod = this.#paused.get(id);
    if (pod !== undefined) await this.#signals(id).send(pod, 'SIGCONT');
    this.#paused.delete(id);
  }

  #signals(id: NodeId): PodSignals {
    const signals = this.#parts.context.own?.signals;
    if (signals !== undefined) return signals;
    throw new CapabilityError({ message: `cannot signal the processes in the pod of ${id}` });
  }
}
