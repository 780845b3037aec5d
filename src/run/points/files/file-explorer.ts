// Drives a system to its file operations: first to find them all, and then to each one that lacks
// a fault.

import { hook } from '../../../base/hook.ts';
import type { FilePoint } from '../../../faults/vocabulary/point.ts';
import type { Op } from '../../../history/types.ts';
import type { NodeId } from '../../../node/types.ts';
import { dataOutsideVolumes } from '../../../verdict/untested/storage.ts';
import type { Driving, Explorer } from '../explorer.ts';
import { keyOf } from '../selection.ts';
import type { PointSession } from '../session.ts';
import type { Stepper } from '../stepper.ts';
import type { Target } from '../targets.ts';
import { FileGate } from './file-gate.ts';
import { BATCH, FileLoad } from './file-load.ts';
import { FileTrial } from './file-trial.ts';

/** The search for points ends after this many operations without a new one. */
const BARREN_OPERATIONS = 500;
/** Three such waits cover a job that runs every five seconds. */
const IDLE_MS = 2_000;
/** Each trial reads and checks all data, and simulated restarts take real time. */
const TRIALS_MAX = 30;
/** How often a route is taken in vain before its points count as not reached. */
const ATTEMPTS = { alone: 4, afterFault: 2, planned: 12 };
/** Small records take longer to cross a block. A later run must be able to get as far. */
const UNTORN_OPERATIONS = ATTEMPTS.alone * BARREN_OPERATIONS;

export class FileExplorer implements Explorer {
  readonly gate: Explorer['gate'];
  readonly #session: PointSession;
  readonly #files: FileGate;
  /** By route. */
  readonly #misses = new Map<string, number>();
  #operations = 0;

  constructor(session: PointSession) {
    this.#session = session;
    this.#files = new FileGate(session);
    this.gate = {
      file: (operation) => this.#files.take(operation),
      fileServices: this.#files.nodes,
    };
  }

  /** Many files are created on demand, so the first operations still belong to the first start. */
  op({ type, process }: Op): void {
    if (type !== 'invoke' || process === 'nemesis' || this.#session.stage !== 'main') return;
    if (++this.#operations > BATCH && this.#files.context?.phase === 'start')
      this.#files.enter({ phase: 'serving' });
  }

  async discover({ stepper }: Driving): Promise<void> {
    const { table } = this.#session;
    const files = this.#files;
    const load = new FileLoad(this.#session, files, stepper);
    const withVolumes = stepper.live.cluster.disks?.withVolumes?.() ?? [];
    await load.operate(BATCH);
    if (files.nodes.some((node) => withVolumes.includes(node))) {
      for (const variant of stepper.work.probes?.variants() ?? [])
        if (!stepper.isOver) await stepper.next(variant);
      const limit = (): number => (files.untorn.length > 0 ? UNTORN_OPERATIONS : BARREN_OPERATIONS);
      for (let barren = 0; barren < limit() && !stepper.isOver;) {
        const before = table?.size;
        await load.operate(BATCH);
        barren = table?.size === before ? barren + BATCH : 0;
      }
      await stepper.sleep(3 * IDLE_MS);
      for (const file of files.untorn)
        this.#session.notes.add(
          `no append to ${file} crossed a block during the search for points, so a torn record may be untested`,
        );
    }
    for (const node of files.nodes) {
      await this.#discoverCommands(load, node);
      await this.#reviewCoverage(stepper, node);
    }
    files.enter(null);
  }

  /** A second execution has the files of the first to replace. */
  async #discoverCommands(load: FileLoad, node: NodeId): Promise<void> {
    for (const { name } of load.commandsOf(node)) {
      const activity = { node, maintenance: name };
      const error =
        (await load.maintain(activity)) ??
        (await load.maintain(activity)) ??
        (await load.maintain({ ...activity, isLoaded: true }));
      if (error === null) continue;
      const text = `the maintenance command ${name} failed on ${node} without any fault: ${error}`;
      this.#session.doubts.push({ code: 'operations-failed', text });
    }
  }

  /** Unless the user asked for files, an application may well keep a cache outside its volumes. */
  async #reviewCoverage({ live }: Stepper, node: NodeId): Promise<void> {
    const { spec, dependencies, doubts, notes } = this.#session;
    const isRequired =
      spec.exploration?.selection.points !== undefined ||
      !dependencies.system.recovery?.isApplication;
    const statistics = await live.cluster.disks?.diskStatistics(node, false);
    const paths = statistics?.files?.outside ?? [];
    const remedy = dependencies.system.dataRemedy?.([{ node, paths }]);
    for (const doubt of dataOutsideVolumes(node, paths, remedy)) {
      if (isRequired) doubts.push(doubt);
      else notes.add(doubt.text);
    }
    if (isRequired && !this.#files.writers.has(node))
      notes.add(`${node} has no file points: it wrote to no data directory or volume`);
  }

  async explore(driving: Driving): Promise<void> {
    const session = this.#session;
    const { stepper } = driving;
    const files = this.#files;
    const load = new FileLoad(session, files, stepper);
    const trial = new FileTrial(session, files, load, driving);
    // A node that exits in its recovery gets further attempts, as it would from an operator.
    hook(stepper.live.supervisor, 'keepsUp', (node) => session.hasFileFault(node));
    await load.operate(BATCH);
    load.enter(null);
    await trial.complete();
    while (!stepper.isOver && (session.table?.tried.size ?? 0) < TRIALS_MAX) {
      const target = this.#nextTarget();
      if (target === undefined) break;
      const before = this.#progress;
      await this.#attempt(stepper, load, target);
      load.enter(null);
      await trial.complete();
      const misses = this.#progress === before ? this.#missesOf(target) + 1 : 0;
      if (!stepper.isOver) this.#misses.set(routeOf(target), misses);
    }
  }

  get #progress(): number {
    return this.#session.table?.tried.size ?? this.#session.injections.length;
  }

  #missesOf(target: Target): number {
    return this.#misses.get(routeOf(target)) ?? 0;
  }

  /** Routes that were taken in vain wait behind the others. */
  #nextTarget(): Target | undefined {
    const { targets, table } = this.#session;
    const isOutOfReach = (target: Target): boolean => {
      const attempts = ATTEMPTS[table === null ? 'planned' : target.cause ? 'afterFault' : 'alone'];
      return target.point.phase === 'start' || this.#missesOf(target) >= attempts;
    };
    const wanted = (): readonly Target[] =>
      targets.wanted('files').filter(({ point }) => !this.#files.postponed.has(point.id));
    for (const target of wanted()) if (isOutOfReach(target)) targets.giveUp(target);
    const delayOf = (target: Target): number => Math.floor(this.#missesOf(target) / 2);
    return wanted().toSorted((a, b) => delayOf(a) - delayOf(b))[0];
  }

  async #attempt(stepper: Stepper, load: FileLoad, target: Target): Promise<void> {
    const session = this.#session;
    const { point, effect } = target.cause ?? target;
    const hasMissed = this.#missesOf(target) > 0;
    session.targets.aim(target);
    this.#files.effect = effect;
    if ((point as FilePoint).maintenance !== undefined) {
      await load.maintain(point as FilePoint);
      return;
    }
    load.enter({ phase: 'serving' });
    for (const variant of (hasMissed && stepper.work.probes?.variants()) || [])
      if (session.trial.length === 0 && !stepper.isOver) await stepper.next(variant);
    await load.operate(BARREN_OPERATIONS);
    if (hasMissed) await stepper.until(() => session.trial.length > 0, IDLE_MS);
  }
}

/** The faults that one attempt can inject have the same route. */
function routeOf({ point, effect, cause }: Target): string {
  const { node, maintenance, isLoaded } = point as FilePoint;
  return cause ? keyOf(cause) : JSON.stringify([node, maintenance, isLoaded, effect]);
}
