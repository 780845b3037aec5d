// The clients of a live run: opens them on demand, runs generators on them, and closes them.

import type { OrdealError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import type { Encounters } from '../../faults/encounters.ts';
import type { Roster } from '../../faults/roster.ts';
import type { Generator } from '../../generator/generator.ts';
import type { Recorder } from '../../history/recorder.ts';
import { ReplyCheck } from '../../history/replies.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { Doubt } from '../../results/run.ts';
import type { Cluster, Connection } from '../../runtime/types.ts';
import type { ClientRun } from '../../system/client-run.ts';
import type { Client } from '../../system/system.ts';
import { doubtReplies } from '../../verdict/untested/load.ts';
import type { RunDependencies } from '../dependencies.ts';
import type { Monitor } from '../live/monitor.ts';
import { connectTo, endpointOf } from '../live/reach-node.ts';
import type { RunSpec } from '../types.ts';
import { ClientConduct } from './conduct.ts';
import { withFreshKeys } from './fresh-keys.ts';
import { healthClient } from './health-client.ts';
import { Homes } from './homes.ts';
import {
  closeThreads,
  createThreads,
  type Interpreted,
  type InterpreterOptions,
  interpret,
  type Threads,
} from './interpreter.ts';
import type { OverdueRequests } from './overdue-requests.ts';
import { ClientRenewal } from './renewal.ts';
import { RetiredClients } from './retired-clients.ts';
import { ServingNodes } from './serving-nodes.ts';
import { threadCount } from './thread-count.ts';

/** A simulated client holds no file descriptors, so only a long run needs to forget any. */
const SIMULATED_BATCH_MIN = 500;

export interface RunClientsParts {
  readonly spec: RunSpec;
  readonly dependencies: RunDependencies;
  readonly cluster: Cluster;
  readonly monitor: Monitor;
  readonly roster: Roster;
  readonly recorder: Recorder;
  readonly encounters: Encounters;
  readonly random: Random;
  /** See `WorkloadOptions.nonce`. */
  readonly nonce: number | undefined;
  readonly overdue: OverdueRequests | null;
  /** Aborted when the clients must stop. */
  readonly signal: AbortSignal;
  /** Whether outstanding operations may be left indeterminate once the signal has aborted. */
  readonly mayAbandon: () => boolean;
  /** Called by a client that cannot work at all. */
  readonly giveUp: (error: OrdealError) => void;
}

export class RunClients {
  /** The nodes to which a client has turned. Health checks are Ordeal's own, and do not count. */
  readonly requested = new Set<NodeId>();
  readonly homes: Homes;
  readonly servingNodes: ServingNodes = new ServingNodes();
  readonly renewal: ClientRenewal;
  /** The timeout of an operation. The rehearsal changes it, also for clients that are open. */
  timeoutMs: number;
  /** Whether the final reads have begun. */
  isFinal = false;
  /** Set while a scenario limits the load. */
  hold: InterpreterOptions['isHeld'];
  /** If set, it gets the errors that would otherwise end the run. */
  onBroken: (() => void) | undefined;
  /** The factor by which a scenario raises the rate. */
  speed = 1;
  /** Set while a scenario protects a key from being overwritten. */
  replace: InterpreterOptions['replace'];
  readonly #parts: RunClientsParts;
  readonly #threads: Threads;
  readonly #conduct: ClientConduct;
  readonly #replies: ReplyCheck;
  readonly #retired: RetiredClients;
  /** By thread. */
  readonly #homes: NodeId[] = [];
  /** By thread: the node of the latest message. */
  readonly #messaged: NodeId[] = [];
  readonly #end = new AbortController();
  readonly #clientRun: ClientRun;

  constructor(parts: RunClientsParts) {
    this.#parts = parts;
    this.#clientRun = {
      signal: this.#end.signal,
      misspoke: (text) => this.#conduct.misspoke(text),
      reportOverdue: parts.overdue?.report.bind(parts.overdue),
    };
    this.timeoutMs = parts.spec.operationTimeoutMs;
    const { system, workload } = parts.dependencies;
    this.homes = new Homes(system, parts.spec);
    this.renewal = new ClientRenewal(parts.roster, workload.operations, this.homes);
    this.#threads = createThreads(parts.spec.concurrency, parts.spec.standbyClients);
    this.#conduct = new ClientConduct(parts.cluster.servers?.lastSent);
    this.#replies = new ReplyCheck(workload.operations, 'event');
    this.#retired = new RetiredClients(
      (clients, idleSince) => this.#forget(clients, idleSince),
      parts.spec.runtime === 'sim' ? SIMULATED_BATCH_MIN : 1,
    );
  }

  get overdue(): OverdueRequests | null {
    return this.#parts.overdue;
  }

  /** Takes each event of the history. */
  op(op: Op): void {
    this.renewal.op(op);
    this.#replies.push(op, op.index);
    if (op.process === 'nemesis') return;
    const { spec, dependencies } = this.#parts;
    // Only a stored run gets causes, so searches do not pay for them.
    if (dependencies.directory !== null)
      this.servingNodes.op(op, this.#messaged[op.process % threadCount(spec)]);
    if (op.type !== 'info') return;
    this.#conduct.retired(op);
    this.#retired.add(op);
  }

  #forget(clients: ReadonlySet<string>, idleSince: number): void {
    const { messages, servers } = this.#parts.cluster;
    const silent = new Set([...clients].filter((client) => !this.#conduct.wentOn(client)));
    messages?.forgetClients?.(silent, idleSince);
    servers?.forgetClients?.(silent, idleSince);
    this.#conduct.forget(silent);
  }

  /** The server to which the current client of this process's thread turned first. */
  homeOf(process: number): NodeId | undefined {
    return this.#homes[process % threadCount(this.#parts.spec)];
  }

  /** Client behaviour that could make a correct system look wrong. */
  get doubts(): readonly Doubt[] {
    return [...doubtReplies(this.#replies), ...this.#conduct.doubts];
  }

  /** The ordinary threads whose clients are on this node. */
  threadsOn(node: NodeId): readonly number[] {
    const { processes, concurrency } = this.#threads;
    return processes
      .slice(0, concurrency)
      .flatMap((process, thread) => (this.renewal.homeOf(process) === node ? thread : []));
  }

  get recordsNodes(): boolean {
    return this.#nodeOf !== undefined;
  }

  /** Simulations of bundled systems record no nodes, so that released seeds keep their histories. */
  get #nodeOf(): InterpreterOptions['nodeOf'] {
    const { spec, dependencies } = this.#parts;
    if (dependencies.workload.needsNoClient) return undefined;
    if (dependencies.system.clientNodes !== undefined)
      return (process) => this.renewal.homeOf(process);
    if (spec.runtime === 'sim') return undefined;
    return (process) => this.#messaged[process % threadCount(spec)] ?? this.renewal.homeOf(process);
  }

  /** Runs a generator until its time limit, which a function may change meanwhile, or until `end`. */
  interpret(
    generator: Generator,
    limitMs: number | (() => number),
    end?: AbortSignal,
    overrides?: Partial<Pick<InterpreterOptions, 'recorder' | 'onHome'>>,
  ): Promise<Interpreted> {
    const { spec, cluster, recorder, signal, mayAbandon } = this.#parts;
    const { clock } = cluster;
    const start = clock.now();
    return interpret({
      clock,
      reusesTimer: spec.runtime !== 'sim',
      generator,
      threads: this.#threads,
      recorder,
      open: (process) => this.#openClient(process),
      nodeOf: this.#nodeOf,
      renewal: this.renewal,
      operationTimeoutMs: Math.max(
        this.timeoutMs,
        ...Object.values(this.#parts.dependencies.workload.operations).map(
          ({ timeoutMs = 0 }) => timeoutMs,
        ),
      ),
      get deadline() {
        return start + (typeof limitMs === 'number' ? limitMs : limitMs()) * 1e6;
      },
      signal: end === undefined ? signal : AbortSignal.any([signal, end]),
      mayAbandon,
      isFinal: this.isFinal,
      isHeld: (open) => this.hold?.(open) ?? false,
      replace: (op) => this.replace?.(op) ?? op,
      ...overrides,
    });
  }

  async #openClient(process: number): Promise<Client> {
    const { spec, dependencies, cluster, monitor, encounters, random } = this.#parts;
    const { clock } = cluster;
    const { nodes, home } = this.renewal.open(process);
    const { system, workload } = dependencies;
    const asks = (node: NodeId): void => encounters.asked(process, node);
    if (workload.needsNoClient) {
      // The history of a simulated seed must not depend on the wording of errors.
      return healthClient({
        monitor,
        system: monitor,
        asks,
        nodes,
        showsErrors: spec.runtime !== 'sim',
      });
    }
    const thread = process % threadCount(spec);
    const currentTimeoutMs = (): number => this.timeoutMs;
    let hasAsked = false;
    const opening = system.openClient({
      thread,
      run: this.#clientRun,
      access: () => monitor.accessTo(home),
      process,
      nodes,
      home,
      clock,
      random: random.fork(`c${process}`),
      get timeoutMs() {
        return currentTimeoutMs();
      },
      connect: (node) => this.#connect(process, node),
      endpoint: (node, port) => endpointOf(cluster, `c${process}`, node, port),
      asks: (node) => {
        if (!hasAsked) this.#homes[thread] = node;
        hasAsked = true;
        this.requested.add(node);
        if (node !== home) this.servingNodes.noteRoaming();
        asks(node);
      },
      workload: spec.workload,
      options: spec.options,
      giveUp: (error) => (this.onBroken ?? this.#parts.giveUp)(error),
    });
    const { nonce } = this.#parts;
    if (nonce === undefined) return opening;
    return Promise.resolve(opening).then((client) => withFreshKeys(client, workload, nonce));
  }

  /** A connection whose requests are known to whoever counts what faults met. */
  async #connect(process: number, node: NodeId): Promise<Connection> {
    const { cluster, encounters, spec } = this.#parts;
    encounters.asked(process, node);
    const connection = await connectTo(cluster, `c${process}`, node);
    return {
      node,
      request: (body, timeoutMs) => {
        encounters.asked(process, node);
        this.#messaged[process % threadCount(spec)] = node;
        return connection.request(body, timeoutMs);
      },
      close: () => connection.close(),
    };
  }

  /** Closes the clients that are open. */
  close(): void {
    closeThreads(this.#threads);
  }

  /** Closes the clients, and aborts `ClientRun.signal` so that they release what they share. */
  stop(): void {
    this.close();
    this.#end.abort();
  }
}
