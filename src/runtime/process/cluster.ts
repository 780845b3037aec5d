// A cluster of local processes. Ordeal is their network: each node's stdin and stdout carry all its
// messages.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Clock, createRealClock } from '../../base/clock.ts';
import { assert, messageOf, NodeError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { createRandom } from '../../base/random.ts';
import { isMessage } from '../../node/transport.ts';
import type { Message, MetricValues, NodeId } from '../../node/types.ts';
import { ClientLinks } from '../client-links.ts';
import type { Link, NodeEvent } from '../faults.ts';
import type { LinkGate } from '../link-gate.ts';
import { MessageTrace, type TracedMessage } from '../message-trace.ts';
import { NodeEvents } from '../node-events.ts';
import { type NodeLog, openNodeLog } from '../node-log.ts';
import { type MessageIds, PendingRequests } from '../pending-requests.ts';
import type {
  ClockOffset,
  ClockState,
  Cluster,
  ClusterSpec,
  Connection,
  LinkEffects,
  LinkState,
  Misspoken,
  NodeExit,
  NodeState,
  ProbeOptions,
  Reply,
  Transit,
} from '../types.ts';
import { type Child, startChild } from './child.ts';
import { ProcessConnection } from './connection.ts';
import type { Ask, HostParts, NodeHost } from './node-host.ts';
import { OwnHost } from './own-host.ts';
import { createRouter, NOBODY_THERE, type Router } from './router.ts';
import { SpeakerHost } from './speaker-host.ts';

/** How long a node may take to answer its host's first message. */
const START_TIMEOUT_MS = 20_000;
/** How long the harness waits when it measures a node. */
const CONTROL_TIMEOUT_MS = 1_000;
/** Harmless messages that a probe sends down a link. */
const PROBE_MESSAGES = 20;
/** So many lines of a node that are no messages are kept. */
const STRAY_LINES_MAX = 1_000;
const NOT_STARTED: Reply = { kind: 'not-sent', reason: 'it was never started' };
/** The harness's own end of each node's pipes; what goes over it is no message of the system's. */
const HARNESS = 'ordeal';

interface Node {
  readonly id: NodeId;
  readonly log: NodeLog;
  /** Null before the first start. */
  child: Child | null;
  /** Lines that were no messages, so far. */
  strayLines: number;
  /** By client. */
  readonly connections: Map<string, ProcessConnection>;
}

export class ProcessCluster implements Cluster {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock = createRealClock();
  readonly facts: JsonObject;
  readonly #spec: ClusterSpec;
  readonly #router: Router;
  /** Null where messages are not recorded; then nothing is made for it. */
  readonly #trace: MessageTrace | null;
  /** Null where no fault will hit the connections of clients. */
  readonly #clients: ClientLinks | null;
  readonly #nodes: ReadonlyMap<NodeId, Node>;
  readonly #messageIds: MessageIds = { next: 1 };
  readonly #events = new NodeEvents();
  #control = new Map<NodeId, Connection>();
  #exitCallbacks: ((exit: NodeExit) => void)[] = [];
  #stopping = false;
  readonly #host: NodeHost;
  #hasCut = false;
  /** By node: the first thing that it said against the protocol. */
  readonly #misspoken = new Map<NodeId, Misspoken>();

  constructor(spec: ClusterSpec) {
    this.#spec = spec;
    this.nodes = spec.nodes;
    this.facts = { node: process.version, platform: process.platform };
    const random = createRandom(spec.seed);
    this.#router = createRouter(this.clock, random.fork('links'));
    const { onMessage } = spec;
    this.#trace = onMessage === undefined ? null : new MessageTrace(this.clock, onMessage);
    const disturbed = spec.needs?.includes('disturb-clients') === true;
    this.#clients = disturbed
      ? new ClientLinks(this.clock, random.fork('clients'), this.#trace)
      : null;
    this.#nodes = new Map(
      spec.nodes.map((id) => {
        const log = openNodeLog(
          join(spec.directory, 'nodes', `${id}.log`),
          () => this.clock.now(),
          (what) => this.#events.happened(id, 'logs', what),
        );
        const node: Node = {
          id,
          log,
          child: null,
          strayLines: 0,
          connections: new Map(),
        };
        return [id, node];
      }),
    );
    const ask: Ask = async (id, body, timeoutMs = CONTROL_TIMEOUT_MS) =>
      (await this.#control.get(id)?.request(body, timeoutMs)) ?? NOT_STARTED;
    this.#host = createHost({
      ...{ spec, random: random.fork('host') },
      clock: this.clock,
      router: this.#router,
      ask,
      isRunning: async (id) => (await this.nodeState(id)).status === 'running',
    });
  }

  async start(): Promise<void> {
    await this.#host.prepare();
    await Promise.all(this.nodes.map((id) => this.restart(id)));
  }

  #node(id: NodeId): Node {
    const node = this.#nodes.get(id);
    assert(node !== undefined, `${id} is a node of this cluster`);
    return node;
  }

  async connect(client: string, node: NodeId): Promise<Connection> {
    if (this.#node(node).child?.ended !== false) {
      throw new NodeError({ message: `connection refused: ${node} is down` });
    }
    const open = async (): Promise<Connection> => this.#open(client, node);
    return this.#clients === null ? open() : this.#clients.connect(client, node, open);
  }

  #open(client: string, id: NodeId): ProcessConnection {
    const { connections } = this.#node(id);
    connections.get(client)?.close();
    const connection = new ProcessConnection(client, id, {
      pending: new PendingRequests(this.clock, this.#messageIds),
      send: (message, traced) =>
        this.#router.route(JSON.stringify(message), message, traced ?? this.#traceOf(message)),
      onClose: () => connections.delete(client),
    });
    connections.set(client, connection);
    // A client's replies come from all the nodes it talks to; each goes to the connection with that
    // node.
    this.#router.attach(client, (_, { src, body }) => {
      const accepts = (node: Node | undefined): boolean =>
        node?.connections.get(client)?.accept(body) === true;
      // Most often the node that was asked; it may have passed the request on.
      const isAwaited = accepts(this.#nodes.get(src)) || [...this.#nodes.values()].some(accepts);
      return isAwaited ? null : NOBODY_THERE;
    });
    return connection;
  }

  /** Undefined where a message is not followed, or not from here on. */
  #traceOf({ src, dest, ...rest }: Message): TracedMessage | undefined {
    if (this.#trace === null || src === HARNESS || dest === HARNESS) return undefined;
    if (this.#clients !== null && ClientLinks.isClient(dest)) return undefined;
    return this.#trace.sent({ src, dest, ...rest });
  }

  async kill(id: NodeId): Promise<void> {
    const node = this.#node(id);
    if (node.child === null || node.child.ended) return;
    const killed = node.child.kill();
    this.#disconnect(node, `${id} was killed`);
    await killed;
  }

  async terminate(id: NodeId): Promise<void> {
    const node = this.#node(id);
    if (node.child === null || node.child.ended) return;
    await node.child.terminate();
    this.#disconnect(node, `${id} was stopped`);
  }

  #disconnect(node: Node, reason: string): void {
    for (const connection of [...node.connections.values()]) connection.lose(reason);
  }

  async restart(id: NodeId): Promise<void> {
    const node = this.#node(id);
    if (node.child?.ended === false) return;
    this.#host.unsettle(id);
    const command = { node: id, run: this.#spec.runId, words: this.#host.commandOf(id) };
    const child = await startChild(command, node.log, {
      line: (line) => this.#receive(node, line),
      exit: (expected, reason) => this.#onExit(node, expected, reason),
    });
    node.child = child;
    // Clients wait until the node knows who it is, as they do before its first life.
    let early: (() => void)[] | null = [];
    this.#router.attach(id, (line, message) => {
      const send = () => child.send(this.#host.lineFor(message, line));
      if (early === null || !ClientLinks.isClient(message.src)) return send();
      early.push(send);
      return null;
    });
    const control = this.#open(HARNESS, id);
    this.#control.set(id, control);
    const reply = await control.request(
      { type: 'init', node_id: id, node_ids: this.nodes },
      START_TIMEOUT_MS,
    );
    if (reply.kind !== 'reply') {
      throw new NodeError({
        message: `${id} did not start: ${reply.reason}`,
        hint: `its last words: ${node.log.lastLine() || 'none'}`,
      });
    }
    for (const send of early) send();
    early = null;
    await this.#host.settle(id, 'life');
  }

  #receive(node: Node, line: string): void {
    const message = messageIn(line);
    // What is harmless must not hide what is not.
    if (this.#misspoken.get(node.id)?.isHarmless !== false) {
      const problem = this.#host.problemWith(node.id, line, message);
      if (problem !== null) this.#misspoken.set(node.id, problem);
    }
    if (message === null || !this.#host.maySend(node.id, message.src)) {
      // One that floods its stdout must not fill the disk too.
      if (node.strayLines++ < STRAY_LINES_MAX) node.log.note('not-a-message', line.slice(0, 1000));
      return;
    }
    if (this.#events.isWatched) this.#events.happened(node.id, 'sends', message.body.type);
    const traced = this.#traceOf(message);
    const latencyMs = this.#nodes.has(message.dest) ? this.#host.latencyMs() : 0;
    const pass = (): void => this.#router.route(line, message, traced, node.id);
    if (latencyMs > 0) this.clock.setTimer(latencyMs, pass);
    else pass();
  }

  get messagesCut(): number | null {
    return this.#hasCut ? this.#router.cut : null;
  }

  get misspoken(): readonly Misspoken[] {
    return [...this.#misspoken.values()];
  }

  #onExit(node: Node, expected: boolean, reason: string): void {
    this.#disconnect(node, `${node.id} stopped`);
    if (expected || this.#stopping) return;
    for (const callback of this.#exitCallbacks) callback({ node: node.id, reason });
  }

  async pause(id: NodeId): Promise<void> {
    this.#node(id).child?.pause();
    await this.#until(id, 'paused');
  }

  async resume(id: NodeId): Promise<void> {
    this.#host.unsettle(id);
    this.#node(id).child?.resume();
    await this.#until(id, 'running');
    await this.#host.settle(id, 'resumed');
  }

  /**
   * A signal takes a moment to act: waits until the operating system says so, or the node is down.
   */
  async #until(id: NodeId, status: NodeState['status']): Promise<void> {
    for (let tries = 0; tries < 200; tries++) {
      const { status: now } = await this.nodeState(id);
      if (now === status || now === 'down') return;
      await new Promise<void>((resolve) => this.clock.setTimer(1, resolve));
    }
  }

  async setLinks(links: readonly LinkState[]): Promise<void> {
    this.#hasCut ||= links.some(({ cut }) => cut);
    this.#router.gate.setLinks(links.filter((link) => !ClientLinks.owns(link)));
    this.#clients?.setLinks(links);
  }

  setClock(id: NodeId, state: ClockState): Promise<void> {
    return this.#host.setClock(id, state);
  }

  async nodeState(id: NodeId): Promise<NodeState> {
    return this.#node(id).child?.state() ?? { status: 'down', life: null };
  }

  #gate(link: Link): LinkGate {
    return (ClientLinks.owns(link) ? this.#clients?.gate : undefined) ?? this.#router.gate;
  }

  async dropped(link: Link, probe: boolean): Promise<number> {
    return this.#gate(link).dropped(link, probe ? PROBE_MESSAGES : 0);
  }

  async linkEffects(link: Link, probe: boolean): Promise<LinkEffects> {
    return this.#gate(link).effects(link, probe ? PROBE_MESSAGES : 0);
  }

  transit(link: Link, options: ProbeOptions): Promise<Transit> {
    return this.#gate(link).transit(link, options);
  }

  clients(): readonly Link[] {
    return this.#clients?.list() ?? [];
  }

  clockOffset(id: NodeId): Promise<ClockOffset | null> {
    return this.#host.clockOffset(id);
  }

  metrics(id: NodeId): Promise<MetricValues | null> {
    return this.#host.metrics(id);
  }

  async readStored(id: NodeId, name: string): Promise<string | null> {
    return (await this.#host.readStored?.(id, name)) ?? null;
  }

  /** What a node syncs is between it and its disk. */
  next(event: NodeEvent, signal: AbortSignal): Promise<NodeId | null> | null {
    return event === 'syncs' ? null : this.#events.next(event, signal);
  }

  onNodeExit(callback: (exit: NodeExit) => void): void {
    this.#exitCallbacks.push(callback);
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
    await Promise.all(this.nodes.map((id) => attempt(id, () => this.kill(id))));
    for (const node of this.#nodes.values()) {
      const failure = node.log.close();
      if (failure !== null) left.push(`log of ${node.id} is not whole: ${failure}`);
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

/** Null where a line is none. */
function messageIn(line: string): Message | null {
  // To find that out by trying takes long, and a node may write nothing else.
  if (!/^\s*\{/.test(line)) return null;
  try {
    const parsed: unknown = JSON.parse(line);
    return isMessage(parsed) ? parsed : null;
  } catch {
    return null;
  }
}
