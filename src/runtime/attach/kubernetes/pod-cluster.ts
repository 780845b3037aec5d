// A cluster whose nodes are pods. Stopping it ends Ordeal's connections, and leaves the pods running.

import { join } from 'node:path';
import { type Clock, createRealClock } from '../../../base/clock.ts';
import {
  assert,
  CapabilityError,
  HarnessError,
  messageOf,
  OrdealError,
} from '../../../base/errors.ts';
import type { JsonObject } from '../../../base/json.ts';
import { createRandom } from '../../../base/random.ts';
import { clip, sanitize } from '../../../base/text.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Disks } from '../../abilities/disks.ts';
import type { Links } from '../../abilities/links.ts';
import type { Observation } from '../../abilities/observation.ts';
import type { Orchestrator, Rollout } from '../../abilities/orchestrator.ts';
import type { Processes } from '../../abilities/processes.ts';
import type { Remote, Stall } from '../../abilities/remote.ts';
import type { Servers } from '../../abilities/servers.ts';
import type { ServiceTraffic } from '../../abilities/traffic.ts';
import { damageLimit } from '../../deployment/damage-limit.ts';
import { Listeners } from '../../lifecycle/listeners.ts';
import { NodeEvents } from '../../observation/node-events.ts';
import { type NodeLog, openNodeLog } from '../../observation/node-log.ts';
import { createLogObservation } from '../../sandbox/abilities/observation.ts';
import { wallMsOf } from '../../sandbox/tunnel/tunnel.ts';
import type { Cluster, ClusterSpec, NodeExit, NodeState } from '../../types.ts';
import { LEASE_MS } from './agent-container.ts';
import { claimDisks } from './namespace/claims.ts';
import { rollOut } from './namespace/rollout.ts';
import type { Ownership, PodContext } from './pod-agent.ts';
import { execWords, type PodApi } from './pod-api.ts';
import { PodFaults } from './pod-faults.ts';
import { lowestProcessorShare } from './pod-load.ts';
import { AGENT_MEMORY } from './pod-memory.ts';
import { PodNetwork, type Surroundings } from './pod-network.ts';
import { type PodExit, PodNode, type PodNodeParts } from './pod-node.ts';
import { PodReturns, type ReturnParts } from './pod-returns.ts';
import { type SecretValues, secretValue } from './pod-secrets.ts';
import { softwareOf } from './pod-software.ts';
import { PodWatch } from './pod-watch.ts';
import {
  changesLinks,
  changesNetwork,
  type Pod,
  replacementOf,
  serverName,
  shapesPackets,
  type Workload,
} from './pods.ts';

/** The default `startWithin` of an attached system. */
const ATTACHED_START_MS = 180_000;

export interface PodMember {
  readonly pod: Pod;
  /** Members with the same selector must share it. */
  readonly api: PodApi;
  readonly targets?: PodNodeParts['targets'];
}

export interface PodClusterParts {
  readonly api: PodApi;
  readonly spec: ClusterSpec;
  /** In the order of the nodes. */
  readonly members: readonly PodMember[];
  readonly secrets: SecretValues;
  readonly surroundings: Surroundings;
  readonly ordered: ReturnParts['ordered'];
  /** The run's interruption. */
  readonly signal: AbortSignal;
  readonly own?: Ownership & {
    readonly workloads: readonly Workload[];
    readonly definitions: readonly string[];
  };
}

export class PodCluster implements Cluster {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock = createRealClock();
  readonly facts: JsonObject;
  readonly links: Links;
  readonly processes: Processes;
  readonly disks?: Disks;
  readonly traffic: ServiceTraffic;
  readonly #events = new NodeEvents();
  readonly observation: Observation = createLogObservation(this.#events);
  readonly #context: PodContext;
  readonly #network: PodNetwork;
  readonly #parts: PodClusterParts;
  readonly #watches = new Map<PodApi, PodWatch>();
  readonly #returns: PodReturns;
  readonly #faults: PodFaults;
  readonly #members = new Map<NodeId, PodNode>();
  readonly #logs: NodeLog[] = [];
  readonly #exits = new Listeners<NodeExit>();
  readonly #failures = new Listeners<Error>();
  readonly #ending = new AbortController();
  #isAttached = false;
  #stopped: Promise<readonly string[]> | null = null;

  #rollout: Rollout | null = null;

  readonly orchestrator: Orchestrator = {
    setCuts: (cuts) => this.#changeNetwork(() => this.#network.setCuts(cuts)),
    probeCut: (id) => this.#network.probeCut(id),
    hasNetwork: (id) => this.#network.hasAgent(id),
    isBlocked: (id) => this.#returns.isBlocked(this.#member(id)),
    unready: (excused) => this.#returns.unready(excused),
    readinessLagMs: () => this.#returns.readinessLagMs(),
    crash: (id) => this.#faults.crash(id),
    replace: (id) => this.#faults.replace(id),
    rollOut: async (ids) => {
      const { own } = this.#parts;
      assert(own !== undefined, 'only the pods of a deployment are rolled out');
      const nodes = ids.map((id) => this.#member(id));
      this.#rollout = null;
      this.#rollout = await rollOut(nodes, this.#all, own.workloads, own.namespace, this.#context);
    },
    lastRollout: () => this.#rollout,
  };

  readonly servers: Servers = {
    host: (id) => this.#network.addressOf(id),
    endpoint: async (_client, id, port) => this.#member(id).ports.endpoint(port),
    whyDown: (id) => this.#returns.whyDown(this.#member(id)),
    secret: (key) => secretValue(this.#parts.secrets, key),
    ports: async (id) => this.#member(id).ports.describe(),
    isListening: async (id, port) => this.#member(id).ports.isListening(port),
    execute: async (id, argv, signal) => {
      const { api, limitMs } = this.#context;
      const { pod } = this.#member(id);
      const words = execWords(pod.metadata.name, serverName(pod, api.attachment), argv);
      const { stdout, failure } = await api.kubectl.call(words, { signal, timeoutMs: limitMs });
      if (failure === null) return stdout;
      throw new HarnessError({ message: `${argv[0]} failed on ${id}: ${failure}` });
    },
    async setProcess(id) {
      throw new CapabilityError({ message: `cannot end single processes in the pod of ${id}` });
    },
  };

  readonly remote: Remote = {
    wallMs: () => wallMsOf(this.#all[0]?.agent.tunnel ?? null),
    stalls: () => mergeStalls(this.#all.flatMap(({ stalls }) => stalls)),
    processorShare: () =>
      lowestProcessorShare(
        this.nodes.map((id) => ({
          pod: this.#member(id).pod,
          agent: this.#network.endOf(id).agent,
        })),
      ),
  };

  constructor(parts: PodClusterParts) {
    const { api, spec, own } = parts;
    const { nodes, needs = [], startWithinMs: limitMs = ATTACHED_START_MS } = spec;
    const { context, namespace, selector, agentImage } = api.attachment;
    const members = parts.members.map((each, index) => ({ ...each, id: nodes[index] as NodeId }));
    const { clock } = this;
    const { signal } = this.#ending;
    const hurry = AbortSignal.any([signal, parts.signal]);
    this.nodes = nodes;
    this.#parts = parts;
    this.#context = { api, watch: this.#watchOf(api), clock, needs, limitMs, signal, hurry, own };
    const peers = members.map(({ id, pod }) => ({
      id,
      address: pod.status.podIP ?? '',
      port: null,
    }));
    const network = new PodNetwork(this.#context, peers, parts.surroundings);
    const nodeOf = (id: NodeId): PodNode => this.#member(id);
    this.#network = network;
    this.#returns = new PodReturns({
      ...{ context: this.#context, ordered: parts.ordered },
      nodes: () => this.#all,
      isCut: ({ id }) => network.isCut(id),
    });
    this.#faults = new PodFaults({
      context: this.#context,
      network,
      returns: this.#returns,
      nodeOf,
    });
    this.processes = plainProcesses(this.#faults);
    this.links = {
      ...network.ability,
      setLinks: (links) => this.#changeNetwork(() => network.ability.setLinks(links)),
    };
    this.traffic = network.traffic.ability;
    if (own && needs.includes('wipe-disks')) {
      const onlyCopies = [
        ...(spec.onlyCopies ?? []),
        ...members.flatMap(({ id, targets }) => (targets ? id : [])),
      ];
      const { replicas, minority } = damageLimit({ ...spec, onlyCopies });
      const spares = createRandom(spec.seed).fork('disks').shuffle(replicas).slice(0, minority);
      this.disks = claimDisks(own.namespace, nodeOf, spares);
    }
    const names = Object.fromEntries(members.map(({ id, pod }) => [id, pod.metadata.name]));
    const servers = members.flatMap(({ pod, targets }) => (targets ? [] : pod));
    const definitions = own && { definitions: [...own.definitions] };
    const software = { ...softwareOf(servers, own?.workloads ?? []), ...definitions };
    this.facts = { context, namespace, selector, agentImage, pods: names, ...software };
    for (const member of members) this.#members.set(member.id, this.#createNode(member.id, member));
  }

  async attach(): Promise<void> {
    const { signal, spec, own, members } = this.#parts;
    const interrupt = (): void => this.#ending.abort(signal.reason);
    signal.addEventListener('abort', interrupt);
    for (const watch of this.#watches.values()) watch.run().catch((error) => this.#fail(error));
    try {
      signal.throwIfAborted();
      // An ephemeral container cannot be removed, so a wrong image should reach only one pod of a user's.
      for (const group of own ? [this.#all] : [this.#all.slice(0, 1), this.#all.slice(1)]) {
        spec.onStartWait?.(group.map((node) => node.startWait));
        await Promise.all(group.map((node) => node.attach().catch((error) => this.#fail(error))));
        this.#ending.signal.throwIfAborted();
      }
      spec.onStartWait?.([]);
      const servers = this.nodes.filter((_, index) => members[index]?.targets === undefined);
      if (changesLinks(this.#context.needs) && (servers.length > 1 || !own))
        await this.#network.requireTraffic(servers);
      if (shapesPackets(this.#context.needs)) await this.#network.requireDirectConnections();
      this.#returns.noteStart();
      this.#isAttached = true;
    } catch (error) {
      await this.stop();
      throw error;
    } finally {
      signal.removeEventListener('abort', interrupt);
    }
  }

  nodeState(id: NodeId, isPoll?: boolean): Promise<NodeState> {
    return this.#faults.stateOf(id, isPoll);
  }

  onNodeExit(callback: (exit: NodeExit) => void): void {
    this.#exits.listen(callback);
  }

  onFailure(callback: (error: Error) => void): void {
    this.#failures.listen(callback);
  }

  stop(): Promise<readonly string[]> {
    this.#stopped ??= this.#detach();
    return this.#stopped;
  }

  async #detach(): Promise<readonly string[]> {
    const { watch, needs, own } = this.#context;
    // Reports the restarts since the last poll.
    if (!this.#ending.signal.aborted) await watch.refresh().catch((error) => this.#fail(error));
    this.#ending.abort(new HarnessError({ message: 'the run has ended' }));
    const left = await Promise.all(
      [...this.#members].map(async ([id, node]) => {
        if ((await node.detach()) || !changesNetwork(needs)) return [];
        const links = this.#network.faultyLinks(id).join(', ');
        const what = links === '' ? 'inactive firewall rules' : `network faults on ${links}`;
        return `${what} in pod ${node.pod.metadata.name} (if they do not expire within ${LEASE_MS / 1_000} s, delete the pod)`;
      }),
    );
    for (const each of this.#watches.values()) each.stop();
    await own?.signals?.close();
    const problems = this.#logs.flatMap((log) => log.close() ?? []);
    return [...left.flat(), ...problems.map((problem) => `a node's log is incomplete: ${problem}`)];
  }

  /** A probe may have failed during a fault, so the end of the last one waits for the pods. */
  async #changeNetwork(change: () => Promise<void>): Promise<void> {
    await change();
    await this.#returns.afterHealing();
  }

  #watchOf(api: PodApi): PodWatch {
    const pods = this.#parts.members.flatMap((each) => (each.api === api ? each.pod : []));
    return this.#watches.getOrInsertComputed(
      api,
      () => new PodWatch(api, this.clock, pods, () => this.#update()),
    );
  }

  #createNode(id: NodeId, { pod, api, targets }: PodMember): PodNode {
    const { spec } = this.#parts;
    const now = (): number => this.clock.now();
    const log = openNodeLog(
      join(spec.directory, 'nodes', `${id}.log`),
      now,
      (what) => this.#events.happened(id, 'logs', what),
      (output) => spec.onAssertion?.(id, now(), output),
      spec.secrets,
      (output) => spec.onOutput?.(id, now(), output),
    );
    this.#logs.push(log);
    const onExit = ({ reason: what, mayBeFromAgent, isRestarted }: PodExit): void => {
      const reason = mayBeFromAgent ? `${what}, possibly because ${AGENT_MEMORY}` : what;
      if (mayBeFromAgent) {
        const text = `${reason}; give the pod more memory, and repeat the run`;
        spec.onWarning?.({ code: 'agent-memory-kill', text });
      }
      const lastLines = log.lastLines().map((line) => clip(sanitize(line), 400));
      log.note('exited', reason);
      this.#exits.send({ node: id, reason, lastLines, ...(isRestarted && { isRestarted }) });
    };
    const onFailure = (error: unknown): void => this.#fail(error);
    return new PodNode(
      {
        ...{ ...this.#context, api, watch: this.#watchOf(api), network: this.#network },
        ...{ id, log, targets, onExit, onFailure },
      },
      pod,
    );
  }

  #update(): void {
    if (this.#ending.signal.aborted) return;
    for (const node of this.#all) {
      node.update();
      if (!node.isGone || !this.#isAttached) continue;
      const next = replacementOf(
        node.pod,
        node.watch.pods,
        this.#all.map(({ pod }) => pod),
      );
      if (next?.status.podIP) node.adopt(next);
      else if (next?.metadata.name === node.pod.metadata.name) node.prepare(next);
    }
  }

  #fail(cause: unknown): void {
    if (this.#ending.signal.aborted) return;
    const message = `cannot attach to the pods: ${messageOf(cause)}`;
    const error = cause instanceof OrdealError ? cause : new HarnessError({ message, cause });
    this.#ending.abort(error);
    this.#failures.send(error);
  }

  get #all(): readonly PodNode[] {
    return [...this.#members.values()];
  }

  #member(id: NodeId): PodNode {
    const member = this.#members.get(id);
    assert(member !== undefined, `${id} is a node of this cluster`);
    return member;
  }
}

/** Each pod has its own tunnel, and a slow API server stalls all of them at once. */
function mergeStalls(stalls: readonly Stall[]): readonly Stall[] {
  const merged: { from: number; to: number }[] = [];
  for (const stall of [...stalls].sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last !== undefined && last.to >= stall.from) last.to = Math.max(last.to, stall.to);
    else merged.push({ ...stall });
  }
  return merged;
}

/** An ability must be a plain object; see `Cluster`. */
function plainProcesses(faults: PodFaults): Processes {
  return {
    kill(id) {
      return faults.kill(id);
    },
    terminate(id) {
      return faults.terminate(id);
    },
    restart(id) {
      return faults.restart(id);
    },
    pause: (id) => faults.pause(id),
    resume: (id) => faults.resume(id),
  };
}
