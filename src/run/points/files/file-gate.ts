// Reports each file operation as a point, and injects the fault that the run wants there.

import type { FilePoint, PointEffect } from '../../../faults/vocabulary/point.ts';
import type { NodeId } from '../../../node/types.ts';
import type { FileDecision, FileOperation } from '../../../runtime/abilities/points.ts';
import type { PowerFate } from '../../../runtime/faults.ts';
import type { PointSession } from '../session.ts';
import { effectsAt, type FileContext, FileNamer } from './file-namer.ts';
import { FilePatterns } from './file-pattern.ts';
import { sweptNodes } from './swept-nodes.ts';

const POWER: Partial<Record<PointEffect, PowerFate>> = {
  'power-lost': 'lost',
  'power-torn': 'torn',
};

export class FileGate {
  readonly nodes: readonly NodeId[];
  /** The swept nodes that have changed a volume. */
  readonly writers = new Set<NodeId>();
  /** The maintenance commands that have completed on this cluster. */
  readonly completed = new Set<string>();
  /** The time of the latest operation. */
  activeAt = 0;
  /** If set, no other effect begins a trial. */
  effect: PointEffect | null = null;
  /** Null while operations are not points. */
  context: FileContext | null = { phase: 'start' };
  /** The ids of the points that are left to later runs. */
  readonly postponed: ReadonlySet<string>;
  readonly #session: PointSession;
  readonly #patterns: FilePatterns;
  readonly #namers = new Map<NodeId, FileNamer>();
  /** By file pattern, whether a sync under load has had data that can tear. */
  readonly #canTear = new Map<string, boolean>();

  constructor(session: PointSession) {
    this.#session = session;
    this.nodes = sweptNodes(session);
    this.postponed = postponedPoints(session);
    this.#patterns = new FilePatterns((text) => session.notes.add(text));
  }

  /** The files whose appends have not crossed a block yet. */
  get untorn(): readonly string[] {
    return [...this.#canTear].flatMap(([file, canTear]) => (canTear ? [] : file));
  }

  /** Forgets the previous operations, so that a name does not depend on earlier trials. */
  enter(context: FileContext | null): void {
    this.context = context;
    this.#namers.clear();
  }

  take(operation: FileOperation): FileDecision {
    const session = this.#session;
    const { node } = operation;
    if (!this.nodes.includes(node)) return 'pass';
    this.writers.add(node);
    this.activeAt = session.clock.now();
    if (this.context === null) return 'pass';
    const [cause] = session.trial;
    if (cause && (cause.point.kind !== 'files' || cause.point.node !== node)) return 'pass';
    if (operation.isShared)
      session.notes.add(`${node} shares a volume, where only kills are tried`);
    const namer = this.#namers.get(node) ?? new FileNamer(this.#patterns, this.context);
    this.#namers.set(node, namer);
    const point = namer.name(operation);
    if (session.stage === 'rehearsal') return 'pass';
    const effects = effectsAt(operation).filter((each) => !this.#isPremature(point, each));
    if (point.phase === 'serving' && effects.includes('sync-error'))
      this.#canTear.set(point.file, this.#canTear.get(point.file) || !operation.isAtomic);
    const effect = session.see({ point, effects }).find((each) => this.#mayInject(each));
    if (effect === undefined || this.postponed.has(point.id)) return 'pass';
    this.#inject(point, effect);
    return effect === 'sync-error' ? 'fail' : 'stop';
  }

  /**
   * The first execution of a command also syncs what the setup wrote. In later ones, a pattern
   * stands for the files with the clients' data, whose loss the checkers can see.
   */
  #isPremature({ maintenance, file }: FilePoint, effect: PointEffect): boolean {
    const isFirst = maintenance !== undefined && !this.completed.has(maintenance);
    return effect === 'sync-error' && isFirst && file.includes('*');
  }

  /** A second fault could hide the damage of a cause that has not been tried alone. */
  #mayInject(effect: PointEffect): boolean {
    const {
      trial: [cause],
      table,
    } = this.#session;
    return cause ? table?.tried.has(cause.id) !== true : effect === (this.effect ?? effect);
  }

  #inject(point: FilePoint, effect: PointEffect): void {
    const session = this.#session;
    const { node, phase } = point;
    const isCrash = effect !== 'sync-error';
    this.enter(isCrash && phase === 'serving' ? { phase: 'restart' } : null);
    if (!isCrash) session.allowExit(node, 'lost');
    session.inject(
      { point, effect },
      {
        mechanism: session.spec.runtime === 'sim' ? 'simulated disk' : 'FUSE file system',
        async perform() {
          if (isCrash) await session.crash(node, POWER[effect]);
          return { model: session.dependencies.system.disks?.fileSystem?.model ?? 'ext4' };
        },
      },
    );
  }
}

/** Each fault in the first start costs a cluster, so the files that the load changes come first. */
function postponedPoints({ spec, targets }: PointSession): ReadonlySet<string> {
  const used = new Set(
    spec.exploration?.points.flatMap(({ point }) =>
      point.kind === 'files' && point.phase === 'serving' && !point.maintenance ? point.file : [],
    ),
  );
  const wanted = targets.wanted('files').map(({ point }) => point as FilePoint);
  const others = wanted.filter(({ phase, file }) => phase === 'start' && !used.has(file));
  return new Set(others.length < wanted.length ? others.map(({ id }) => id) : []);
}
