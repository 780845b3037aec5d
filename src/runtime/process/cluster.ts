// A cluster of local processes. Ordeal is their network: each node's stdin and stdout carry all its
// messages.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Clock, createRealClock } from '../../base/clock.ts';
import { assert, messageOf } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { createRandom } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { Clocks } from '../abilities/clocks.ts';
import type { Launches } from '../abilities/launches.ts';
import type { Links } from '../abilities/links.ts';
import type { Messages, Reply } from '../abilities/messages.ts';
import type { Observation } from '../abilities/observation.ts';
import type { Processes } from '../abilities/processes.ts';
import { initialNodes, LaunchTable } from '../deployment/launch-table.ts';
import { Listeners } from '../lifecycle/listeners.ts';
import { ClientLinks } from '../links/client-links.ts';
import { localDataFiles } from '../observation/data-files.ts';
import { MessageTrace } from '../observation/message-trace.ts';
import { NodeEvents } from '../observation/node-events.ts';
import { openNodeLog } from '../observation/node-log.ts';
import type { Cluster, ClusterSpec, NodeExit, NodeState } from '../types.ts';
import { createRoutedLinks } from './abilities/links.ts';
import { createPipedMessages } from './abilities/messages.ts';
import { createPipedObservation } from './abilities/observation.ts';
import { createPipedProcesses } from './abilities/processes.ts';
import { LocalAssertions } from './local-assertions.ts';
import type { HostParts, NodeHost } from './node-host.ts';
import { OwnHost } from './own-host.ts';
import { PipedNode } from './piped-node.ts';
import { createRouter } from './router.ts';
import { SpeakerHost } from './speaker-host.ts';
import { Switchboard } from './switchboard.ts';

/** How long the harness waits when it measures a node. */
const CONTROL_TIMEOUT_MS = 1_000;
const NOT_STARTED: Reply = { kind: 'not-sent', reason: 'it was never started' };

export class ProcessCluster implements Cluster {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock = createRealClock();
  readonly facts: JsonObject = { node: process.version, platform: process.platform };
  readonly processes: Processes;
  readonly links: Links;
  readonly clocks?: Clocks;
  readonly launches: Launches;
  readonly messages: Messages;
  readonly observation: Observation;
  readonly #spec: ClusterSpec;
  readonly #nodes: ReadonlyMap<NodeId, PipedNode>;
  readonly #host: NodeHost;
  readonly #events = new NodeEvents();
  readonly #exits = new Listeners<NodeExit>();
  #stopping = false;

  constructor(spec: ClusterSpec) {
    this.#spec = spec;
    this.nodes = spec.nodes;
    const { clock } = this;
    const events = this.#events;
    const random = createRandom(spec.seed);
    const router = createRouter(clock, random.fork('links'));
    const trace = spec.onMessage === undefined ? null : new MessageTrace(clock, spec.onMessage);
    const disturbed = spec.needs?.includes('disturb-clients') === true;
    const clients = disturbed ? new ClientLinks(clock, random.fork('clients'), trace) : null;
    const nodes = new Map(spec.nodes.map((id) => [id, this.#createNode(id)]));
    this.#nodes = nodes;
    const host = createHost({
      spec,
      random: random.fork('host'),
      clock,
      router,
      ask: async (id, body, timeoutMs = CONTROL_TIMEOUT_MS) =>
        (await this.#node(id).control?.request(body, timeoutMs)) ?? NOT_STARTED,
      isRunning: async (id) => (await this.nodeState(id)).status === 'running',
    });
    this.#host = host;
    const switchboard = new Switchboard({ nodes, clock, router, host, events, trace, clients });

    const nodeOf = (id: NodeId): PipedNode => this.#node(id);
    const exited = (exit: NodeExit): void => this.#exited(exit);
    const launches = new LaunchTable(spec, (id) => this.nodeState(id));
    this.launches = launches.ability;
    this.processes = createPipedProcesses({
      spec,
      launches,
      clock,
      host,
      switchboard,
      nodeOf,
      exited,
    });
    this.links = createRoutedLinks(router, clients);
    if (host.clocks !== undefined) this.clocks = host.clocks;
    const messages = createPipedMessages(nodeOf, switchboard, clients);
    const isSpeaker = spec.implementation.kind === 'speaker';
    this.messages = isSpeaker ? { ...messages, counts: () => router.counts } : messages;
    this.observation = createPipedObservation(events, host);
  }

  #createNode(id: NodeId): PipedNode {
    const log = openNodeLog(
      join(this.#spec.directory, 'nodes', `${id}.log`),
      () => this.clock.now(),
      (what) => this.#events.happened(id, 'logs', what),
      (output) => this.#spec.onAssertion?.(id, this.clock.now(), output),
      this.#spec.secrets,
      (output) => this.#spec.onOutput?.(id, this.clock.now(), output),
    );
    const storage = join(this.#spec.directory, 'storage');
    return new PipedNode(id, log, new LocalAssertions(storage, log.reportAssertion));
  }

  async start(): Promise<void> {
    await this.#host.prepare();
    await Promise.all(initialNodes(this.#spec).map((id) => this.processes.restart(id)));
  }

  #node(id: NodeId): PipedNode {
    const node = this.#nodes.get(id);
    assert(node !== undefined, `${id} is a node of this cluster`);
    return node;
  }

  async nodeState(id: NodeId): Promise<NodeState> {
    return this.#node(id).state();
  }

  #exited(exit: NodeExit): void {
    if (this.#stopping) return;
    this.#exits.send(exit);
  }

  onNodeExit(callback: (exit: NodeExit) => void): void {
    this.#exits.listen(callback);
  }

  onFailure(): void {
    // There is no engine below us that could fail on its own.
  }

  async stop(): Promise<readonly string[]> {
    this.#stopping = true;
    const left: string[] = [];
    const attempt = async (what: string, action: () => Promise<void>): Promise<void> => {
      try {
        await action();
      } catch (error) {
        left.push(`${what}: ${messageOf(error)}`);
      }
    };
    await Promise.all(this.nodes.map((id) => attempt(id, () => this.processes.kill(id))));
    for (const node of this.#nodes.values()) {
      const storage = join(this.#spec.directory, 'storage', node.id);
      await this.#spec.saveData?.(node.id, localDataFiles(storage));
      node.assertions.close();
      const failure = node.log.close();
      if (failure !== null) left.push(`log of ${node.id} is incomplete: ${failure}`);
    }
    await attempt('storage', () =>
      rm(join(this.#spec.directory, 'storage'), { recursive: true, force: true }),
    );
    return left;
  }
}

function createHost(parts: HostParts): NodeHost {
  const { implementation } = parts.spec;
  return implementation.kind === 'speaker'
    ? new SpeakerHost(implementation, parts)
    : new OwnHost(parts);
}
