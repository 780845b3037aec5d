// A cluster that is up, and everything that is open because of it: clients, monitor, history,
// files.

import { setMaxListeners } from 'node:events';
import type { Checker } from '../../checkers/checker.ts';
import { OVER } from '../base/clock.ts';
import { HarnessError, messageOf, NodeError, type OrdealError } from '../base/errors.ts';
import { hook } from '../base/hook.ts';
import type { Json, JsonObject } from '../base/json.ts';
import type { LineFileOptions } from '../base/line-file.ts';
import type { Random } from '../base/random.ts';
import { expectedError } from '../base/system-error.ts';
import { noteMoments } from '../coverage/reached.ts';
import { ClockLog } from '../faults/clock-log.ts';
import { Encounters } from '../faults/encounters.ts';
import type { Generator } from '../generator/generator.ts';
import { createRecorder, type Recorder } from '../history/recorder.ts';
import type { NodeId } from '../node/types.ts';
import type { Cluster, Connection, NodeExit } from '../runtime/types.ts';
import type { ClientRun } from '../system/client-run.ts';
import type { Client, NodeStatus } from '../system/system.ts';
import { ClientConduct } from './clients/conduct.ts';
import { healthClient } from './clients/health-client.ts';
import { type RunDependencies, readsMetrics } from './dependencies.ts';
import {
  closeThreads,
  createThreads,
  type Interpreted,
  interpret,
  type Threads,
} from './interpreter.ts';
import { MetricLog } from './metrics/metric-log.ts';
import { Monitor } from './monitor.ts';
import { coreOf } from './parts.ts';
import { connectTo, endpointOf } from './reach-node.ts';
import { doubtOfFullDisk, RunFiles } from './run-files.ts';
import { RunFile } from './stored-run.ts';
import type { Doubt, EarlyStop, RunResults, RunSpec } from './types.ts';
import { ViolationWatch } from './violation-watch.ts';

/** How long a node may take to tell its metrics. */
const METRICS_TIMEOUT_MS = 2_000;

export class LiveRun {
  readonly cluster: Cluster;
  readonly monitor: Monitor;
  readonly recorder: Recorder;
  readonly doubts: Doubt[] = [];
  readonly #spec: RunSpec;
  readonly #dependencies: RunDependencies;
  readonly #random: Random;
  readonly #threads: Threads;
  readonly #watch = new AbortController();
  /** Aborted by the user, or because the runtime below us failed. */
  readonly #end = new AbortController();
  readonly #onAbort = (): void => this.#abort();
  /** The clients are to stop: the run was ended, or its first violation was seen. */
  readonly #endWork = new AbortController();
  readonly #violations: ViolationWatch | null;
  readonly #files: RunFiles;
  readonly #storeStatus: (line: Json) => void;
  readonly storeFault: (line: Json) => void;
  readonly clocks: ClockLog;
  /** Null where nobody wants to know. */
  readonly #metrics: MetricLog | null;
  /** Told of the statuses of every poll. */
  onPoll: Monitor['onPoll'] = null;
  /** Told of every exit that no fault calls for. */
  onExit: ((exit: NodeExit) => void) | null = null;
  readonly encounters: Encounters;
  /** Which of the system's moments have come, as far as the runtime sees them. */
  readonly moments: Readonly<Record<string, boolean>>;
  readonly #conduct = new ClientConduct();
  readonly #endClients = new AbortController();
  readonly #clientRun: ClientRun = {
    signal: this.#endClients.signal,
    misspoke: (text) => this.#conduct.misspoke(text),
  };
  /** Why the clients cannot work at all. */
  broken: OrdealError | null = null;
  /** A call to the runtime that failed, and ended the run. */
  #failure: Doubt | null = null;
  faults: RunResults['faults'] = [];
  /** Nodes that stopped by themselves. */
  readonly exits: NodeExit[] = [];
  readonly #exited = new AbortController();
  #hasServed = false;
  /** Whether a fault calls for a node's exit. */
  excuses: ((exit: NodeExit) => boolean) | null = null;

  /** `checkers` judge while the run goes on, where the spec asks for it. */
  constructor(
    spec: RunSpec,
    dependencies: RunDependencies,
    cluster: Cluster,
    random: Random,
    { checkers }: { readonly checkers: readonly Checker[] },
  ) {
    const { directory, observer, signal, system } = dependencies;
    this.#files = new RunFiles(directory, (doubt) => this.#give(doubt));
    this.cluster = cluster;
    this.#spec = spec;
    this.#dependencies = dependencies;
    this.#random = random.fork('clients');
    this.#threads = createThreads(spec.concurrency);
    this.monitor = new Monitor(cluster, system, spec.options);
    const file = this.#files.open(RunFile.history, this.#gathering);
    this.#violations = spec.stopOnViolation
      ? new ViolationWatch(checkers, cluster.clock, () => this.#endWork.abort())
      : null;
    // Every thread may wait for something that the end of its work cuts short, and moments are
    // waited for until the end of the run: as many listeners are no leak.
    setMaxListeners(0, this.signal, this.workSignal, this.#watch.signal);
    this.moments = noteMoments(cluster, system.moments ?? [], this.#watch.signal);
    this.encounters = new Encounters(coreOf(system, spec) === 'majority');
    this.recorder = createRecorder(cluster.clock, file, (op) => {
      this.encounters.op(op);
      observer.op?.(op);
      this.#violations?.push(op);
    });
    this.storeFault = this.#files.openJson(RunFile.faults);
    this.#storeStatus = this.#files.openJson(RunFile.status);
    const { wallClock } = system;
    const askTime = wallClock && ((node: NodeId) => wallClock(this.monitor.accessTo(node)));
    this.clocks = new ClockLog(cluster, this.#files.openJson(RunFile.clocks), askTime);
    this.#metrics = this.#openMetrics();
    hook(this.monitor, 'onPoll', (polled) => {
      this.onPoll?.(polled);
      this.#metrics?.polled(polled);
    });
    if (signal.aborted) this.#abort();
    else signal.addEventListener('abort', this.#onAbort, { once: true });
    cluster.onNodeExit((exit) => {
      const isExcused = this.excuses?.(exit) ?? false;
      if (!isExcused) {
        this.doubts.push({
          code: 'node-exited',
          text: `${exit.node} stopped by itself: ${exit.reason}`,
        });
        this.onExit?.(exit);
      }
      observer.nodeExit?.(exit);
      this.exits.push(exit);
      this.#exited.abort();
    });
    cluster.onFailure((error) => this.#give(lossOf(error)));
  }

  /** A simulation repeats itself: a killed one loses nothing that cannot be had again. */
  get #gathering(): LineFileOptions {
    return { gather: this.#spec.runtime === 'sim' };
  }

  #openMetrics(): MetricLog | null {
    const { observer, system } = this.#dependencies;
    if (!readsMetrics(this.#dependencies)) return null;
    const store = this.#files.openJson(RunFile.metrics, this.#gathering);
    return new MetricLog(
      this.cluster,
      async (node) =>
        (await system.metrics?.(this.monitor.accessTo(node), METRICS_TIMEOUT_MS)) ?? null,
      (line) => {
        store(line);
        observer.measured?.(line);
      },
    );
  }

  get signal(): AbortSignal {
    return this.#end.signal;
  }

  /** Waits until the cluster serves for the first time; throws where the user is to mend that. */
  async awaitStart(timeoutMs: number): Promise<boolean> {
    const { system } = this.#dependencies;
    // Whoever ends before there was a fault will not come back.
    const isFinal = system.explainStart !== undefined;
    const signal = isFinal ? AbortSignal.any([this.signal, this.#exited.signal]) : this.signal;
    await this.monitor.setUp(timeoutMs, signal);
    if (await this.monitor.untilReady(timeoutMs, signal)) {
      this.#hasServed = true;
      return true;
    }
    if (this.signal.aborted || system.explainStart === undefined) return false;
    throw await system.explainStart({
      waitedMs: timeoutMs,
      statuses: this.monitor.last,
      exits: this.exits,
      access: (node) => this.monitor.accessTo(node),
    });
  }

  /** Aborted when the clients must stop, for whatever reason. */
  get workSignal(): AbortSignal {
    return this.#endWork.signal;
  }

  /** The violation that ended the clients' work, if one did. */
  get stopped(): EarlyStop | null {
    return this.#violations?.stop ?? null;
  }

  /**
   * Ends the run because what it stands on failed. Throws where that is a mistake of ours, or the
   * user's doing.
   */
  fail(error: unknown): void {
    const expected = expectedError(error);
    if (expected instanceof NodeError && this.#hasServed) {
      // The system's own doing, as if it had stopped later: what it did until then can be judged.
      this.#give({ code: 'no-recovery', text: expected.message });
      return;
    }
    if (!(expected instanceof HarnessError)) throw error;
    this.#failure ??= doubtOfFullDisk(error) ?? lossOf(expected);
    this.#abort();
  }

  /** Ends the run, with the reason why it shows nothing. */
  #give(doubt: Doubt): void {
    this.doubts.push(doubt);
    this.#abort();
  }

  /** What was in doubt on the way; to be asked for once the run has stopped. */
  get allDoubts(): readonly Doubt[] {
    // A call that failed says less than whoever found out why.
    const isExplained = this.doubts.some(({ code }) => code === 'engine-lost');
    const failure = this.#failure === null || isExplained ? [] : [this.#failure];
    const misspoken = (this.cluster.messages?.misspoken?.() ?? []).flatMap(
      ({ text, isHarmless }): Doubt[] => (isHarmless ? [] : [{ code: 'node-misspoke', text }]),
    );
    const silent =
      this.cluster.links?.messagesCut?.() === 0 && !this.#dependencies.workload.servedAlone;
    return [
      ...this.doubts,
      ...failure,
      ...misspoken,
      ...(silent ? [NOTHING_CUT] : []),
      ...this.#conduct.doubts(this.recorder.history, this.cluster.servers?.lastSent),
    ];
  }

  #abort(): void {
    this.#end.abort();
    this.#endWork.abort();
  }

  /** Watches for violations until `endWatch`. */
  async watchViolations(): Promise<void> {
    await this.#violations?.run(this.workSignal);
  }

  /** Runs a generator for so long at most. */
  interpret(generator: Generator, limitMs: number): Promise<Interpreted> {
    const { clock } = this.cluster;
    return interpret({
      clock,
      generator,
      threads: this.#threads,
      recorder: this.recorder,
      open: (process) => this.#openClient(process),
      operationTimeoutMs: this.#spec.operationTimeoutMs,
      deadline: clock.now() + limitMs * 1e6,
      signal: this.workSignal,
      mayAbandon: () => this.stopped !== null,
    });
  }

  async #openClient(process: number): Promise<Client> {
    const { nodes, clock } = this.cluster;
    const { system, workload } = this.#dependencies;
    const asks = (node: NodeId): void => this.encounters.asked(process, node);
    if (workload.needsNoClient) return healthClient({ monitor: this.monitor, system, asks, nodes });
    return system.openClient({
      run: this.#clientRun,
      process,
      nodes,
      home: nodes[process % nodes.length] as NodeId,
      clock,
      random: this.#random.fork(`c${process}`),
      timeoutMs: this.#spec.operationTimeoutMs,
      connect: (node) => this.#connect(process, node),
      endpoint: (node, port) => endpointOf(this.cluster, `c${process}`, node, port),
      asks,
      workload: this.#spec.workload,
      options: this.#spec.options,
      answeredLate: (f) => this.#conduct.answeredLate(f),
      giveUp: (error) => this.#giveUp(error),
    });
  }

  /** The first of them is thrown once the cluster has stopped. */
  #giveUp(error: OrdealError): void {
    this.broken ??= error;
    this.#abort();
  }

  /** A connection whose requests are known to whoever counts what faults met. */
  async #connect(process: number, node: NodeId): Promise<Connection> {
    this.encounters.asked(process, node);
    const connection = await connectTo(this.cluster, `c${process}`, node);
    return {
      node,
      request: (body, timeoutMs) => {
        this.encounters.asked(process, node);
        return connection.request(body, timeoutMs);
      },
      close: () => connection.close(),
    };
  }

  /**
   * Stores every change of a node's status, and all clocks every `intervalMs`, until `endWatch`.
   */
  async watch(intervalMs: number): Promise<void> {
    const { clock } = this.cluster;
    const isKept = this.#dependencies.directory !== null;
    const clocks = isKept ? this.clocks.watch(intervalMs, this.#watch.signal) : null;
    await this.monitor.watch(clock, intervalMs, this.#watch.signal, (node, status) => {
      this.#storeStatus({ time: clock.now(), node, ...describeStatus(status) });
      this.#dependencies.observer.nodeStatus?.(node, status);
    });
    await clocks;
  }

  endWatch(): void {
    this.#watch.abort(OVER);
    this.#endWork.abort(OVER);
  }

  closeClients(): void {
    closeThreads(this.#threads);
  }

  async stop(): Promise<readonly string[]> {
    this.endWatch();
    this.#dependencies.signal.removeEventListener('abort', this.#onAbort);
    this.closeClients();
    this.#endClients.abort();
    this.monitor.close();
    const left = await this.cluster.stop();
    for (const { text, isHarmless } of this.cluster.messages?.misspoken?.() ?? []) {
      if (isHarmless) this.#dependencies.observer.warning?.(text);
    }
    this.recorder.close();
    this.#metrics?.close();
    this.#files.close();
    return left;
  }
}

const NOTHING_CUT: Doubt = {
  code: 'no-message-cut',
  text: 'links were cut, and no message was on any: nodes that say nothing to each other cannot be parted',
};

/** The runtime below the nodes failed; what to do about it belongs to that. */
export function lossOf(error: Error): Doubt {
  const hint = error instanceof HarnessError ? error.hint : undefined;
  const text = hint === undefined ? messageOf(error) : `${messageOf(error)}; ${hint}`;
  return { code: 'engine-lost', text };
}

function describeStatus(status: NodeStatus | null): JsonObject {
  if (status === null) return { role: null, leader: null, details: null };
  return { role: status.role, leader: status.leader, details: status.details };
}

/** The last status of every node, as it is stored. */
export function describeStatuses(
  statuses: ReadonlyMap<NodeId, NodeStatus | null>,
): Record<NodeId, JsonObject | null> {
  return Object.fromEntries(
    [...statuses].map(([node, status]) => [node, status === null ? null : describeStatus(status)]),
  );
}
