// Describes the points of a sweep, and adds the difference between those with one description.

import { faultText, pointText } from '../../nemeses/parts/point-words.ts';
import type { Point, PointFault } from '../faults/vocabulary/point.ts';

interface Listed {
  readonly point: Point;
  readonly cause?: PointFault | undefined;
}

const CALLS_NAMED_MAX = 2;

export class PointLabels {
  /** By point id. */
  readonly #differences = new Map<string, readonly string[]>();

  constructor(points: readonly Listed[]) {
    const groups = new Map<string, readonly Listed[]>();
    for (const each of points) {
      const text = pointText(each.point);
      groups.set(text, [...(groups.get(text) ?? []), each]);
    }
    for (const group of groups.values()) if (group.length > 1) this.#distinguish(group);
  }

  #distinguish(group: readonly Listed[]): void {
    // The path of an error handler or a retry is incomplete.
    const paths = group.filter(({ cause }) => !cause).map(({ point }) => namesBefore(point));
    const isCommon = (name: string): boolean => paths.every((path) => path.includes(name));
    const described = group.map((each) => ({ id: each.point.id, words: wordsOf(each, isCommon) }));
    const texts = described.map(({ words }) => words.join());
    for (const { id, words } of described) {
      const isUnique = texts.indexOf(words.join()) === texts.lastIndexOf(words.join());
      this.#differences.set(id, isUnique ? words : [...words, `point ${id}`]);
    }
  }

  /** " [via `find tags`]", or nothing. */
  suffix({ id }: Point): string {
    const words = this.#differences.get(id) ?? [];
    return words.length === 0 ? '' : ` [${words.join(', ')}]`;
  }

  point(point: Point): string {
    return pointText(point) + this.suffix(point);
  }

  /** The clauses that follow "fails if". */
  faults(...faults: readonly PointFault[]): string {
    return faults.map((fault) => faultText(fault) + this.suffix(fault.point)).join(', and then ');
  }
}

function namesBefore(point: Point): readonly string[] {
  return point.kind === 'calls' ? [...new Set(point.path.map(({ name }) => name))] : [];
}

function nameOf(point: Point): string {
  if (point.kind === 'events') return point.event ?? point.scenario;
  return point.kind === 'calls' ? point.call.name : `${point.operation} ${point.file}`;
}

function wordsOf({ point, cause }: Listed, isCommon: (name: string) => boolean): readonly string[] {
  if (cause !== undefined) return [`following ${cause.effect} at \`${nameOf(cause.point)}\``];
  const names = namesBefore(point).filter((name) => !isCommon(name));
  const others = names.filter((name) => name !== nameOf(point)).slice(-CALLS_NAMED_MAX);
  return [
    ...(names.includes(nameOf(point)) ? ['repeated'] : []),
    ...(others.length > 0 ? [`via \`${others.join('` and `')}\``] : []),
  ];
}
