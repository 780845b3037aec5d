// What clusters have in common whose nodes have a network each, whatever it is that carries them.

import { join } from 'node:path';
import { type Clock, createRealClock } from '../../base/clock.ts';
import { assert } from '../../base/errors.ts';
import { clip, sanitize } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { Link, NodeEvent } from '../faults.ts';
import { NodeEvents } from '../node-events.ts';
import { type NodeLog, openNodeLog } from '../node-log.ts';
import type {
  ClusterSpec,
  LinkEffects,
  LinkState,
  NodeExit,
  NodeState,
  ProbeOptions,
  Transit,
} from '../types.ts';
import type { NodeLinks } from './node-links.ts';

/** What is asked of each node. */
export interface SandboxedNode {
  /** Starts a life, unless there is one. */
  start(): Promise<void>;
  kill(): Promise<void>;
  /** Asks it to end by itself. */
  terminate(): Promise<void>;
  pause(): Promise<void>;
  resume(): Promise<void>;
  state(): Promise<NodeState>;
}

/** See `Cluster` for what its methods promise. */
export abstract class SandboxedCluster<Member extends SandboxedNode> {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock = createRealClock();
  protected readonly members = new Map<NodeId, Member>();
  /** Null before there is a network. */
  protected links: NodeLinks | null = null;
  readonly #directory: string;
  readonly #logs: NodeLog[] = [];
  readonly #events = new NodeEvents();
  /**
   * Exits that nobody has listened to yet: a node may stop before its cluster has been handed over.
   */
  #unheard: NodeExit[] = [];
  #exitCallbacks: ((exit: NodeExit) => void)[] = [];
  #failureCallbacks: ((error: Error) => void)[] = [];
  #hasFailed = false;
  #stopped: Promise<readonly string[]> | null = null;

  constructor({ nodes, directory }: Pick<ClusterSpec, 'nodes' | 'directory'>) {
    this.nodes = nodes;
    this.#directory = directory;
  }

  /** Ends and removes everything; resolves to what could not be removed. Asked once. */
  protected abstract remove(): Promise<readonly string[]>;

  protected member(id: NodeId): Member {
    const member = this.members.get(id);
    assert(member !== undefined, `${id} is a node of this cluster`);
    return member;
  }

  protected openLog(id: NodeId): NodeLog {
    const path = join(this.#directory, 'nodes', `${id}.log`);
    const log = openNodeLog(
      path,
      () => this.clock.now(),
      (what) => this.#events.happened(id, 'logs', what),
    );
    this.#logs.push(log);
    return log;
  }

  /** Only logs come by here: messages go from node to node. */
  next(event: NodeEvent, signal: AbortSignal): Promise<NodeId | null> | null {
    return event.startsWith('logs ') ? this.#events.next(event, signal) : null;
  }

  protected get isStopping(): boolean {
    return this.#stopped !== null;
  }

  /** A node ended that nobody ended. */
  protected exited(node: NodeId, reason: string): void {
    if (this.isStopping) return;
    const exit = { node, reason: clip(sanitize(reason), 400) };
    if (this.#exitCallbacks.length === 0) this.#unheard.push(exit);
    for (const callback of this.#exitCallbacks) callback(exit);
  }

  /** What carries the cluster has failed: told once, since the rest follows from it. */
  protected fail(error: Error): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    for (const callback of this.#failureCallbacks) callback(error);
  }

  kill(node: NodeId): Promise<void> {
    return this.member(node).kill();
  }

  terminate(node: NodeId): Promise<void> {
    return this.member(node).terminate();
  }

  restart(node: NodeId): Promise<void> {
    return this.member(node).start();
  }

  pause(node: NodeId): Promise<void> {
    return this.member(node).pause();
  }

  resume(node: NodeId): Promise<void> {
    return this.member(node).resume();
  }

  nodeState(node: NodeId): Promise<NodeState> {
    return this.member(node).state();
  }

  setLinks(links: readonly LinkState[]): Promise<void> {
    return this.#between().set(links);
  }

  dropped(link: Link, probe: boolean): Promise<number> {
    return this.#between().dropped(link, probe);
  }

  linkEffects(link: Link, probe: boolean): Promise<LinkEffects> {
    return this.#between().effects(link, probe);
  }

  transit(link: Link, options: ProbeOptions): Promise<Transit> {
    return this.#between().transit(link, options);
  }

  clients(): readonly Link[] {
    return this.links?.clients() ?? [];
  }

  #between(): NodeLinks {
    assert(this.links !== null, 'the cluster has a network');
    return this.links;
  }

  onNodeExit(callback: (exit: NodeExit) => void): void {
    this.#exitCallbacks.push(callback);
    for (const exit of this.#unheard.splice(0)) callback(exit);
  }

  onFailure(callback: (error: Error) => void): void {
    this.#failureCallbacks.push(callback);
  }

  stop(): Promise<readonly string[]> {
    this.#stopped ??= this.#end();
    return this.#stopped;
  }

  async #end(): Promise<readonly string[]> {
    const left = await this.remove();
    const problems = this.#logs.map((log) => log.close()).filter((problem) => problem !== null);
    return [...left, ...problems.map((problem) => `a node's log is not whole: ${problem}`)];
  }
}
