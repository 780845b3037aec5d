// Names the file operations of one node as points, within one start, recovery or command.

import { posix } from 'node:path';
import type { FilePoint, PointEffect } from '../../../faults/vocabulary/point.ts';
import type { FileOperation, FileOperationName } from '../../../runtime/abilities/points.ts';
import { pointId } from '../selection.ts';
import type { FilePatterns } from './file-pattern.ts';

export type FileContext = Pick<FilePoint, 'phase' | 'maintenance' | 'isLoaded'>;

const FILES_MAX = 10_000;
/** A maintenance command may commit several times to one file. Later commits count as this one. */
const ROUNDS_MAX = 4;
const ON_CONTENT: readonly FileOperationName[] = ['write', 'truncate', 'allocate', 'sync'];

export class FileNamer {
  readonly #patterns: FilePatterns;
  /** By path, because the order of operations on different files depends on thread timing. */
  readonly #previous = new Map<string, string>();
  /** The number of syncs of each file in the current maintenance command. */
  readonly #syncs = new Map<string, number>();
  readonly #context: FileContext;

  constructor(patterns: FilePatterns, context: FileContext) {
    this.#patterns = patterns;
    this.#context = context;
  }

  /** Must be called for every operation, in order. */
  name(operation: FileOperation): FilePoint {
    const { node, name, path, target, hasData } = operation;
    const file = this.#patterns.of(path);
    const previous = this.#previous.get(path);
    const syncs = Math.min(this.#syncs.get(path) ?? 0, ROUNDS_MAX);
    const fields: Omit<FilePoint, 'kind' | 'id'> = {
      ...this.#context,
      node,
      operation: name,
      file,
      ...(target !== undefined && { target: this.#patterns.of(target) }),
      ...(previous !== undefined && { previous }),
      ...(syncs > 0 && { syncs }),
      ...(!hasData && ON_CONTENT.includes(name) && { isEmpty: true }),
    };
    this.#record(operation, file);
    return { kind: 'files', id: pointId(fields), ...fields };
  }

  #record({ name, path, target }: FileOperation, file: string): void {
    const { maintenance, isLoaded } = this.#context;
    if (name === 'sync' && maintenance !== undefined && !isLoaded) {
      remember(this.#syncs, path, (this.#syncs.get(path) ?? 0) + 1);
    }
    if (name === 'remove' || name === 'rmdir' || name === 'rename') this.#previous.delete(path);
    if (name !== 'remove' && name !== 'rmdir') remember(this.#previous, target ?? path, name);
    if (ON_CONTENT.includes(name) || name === 'sync-directory') return;
    remember(this.#previous, posix.dirname(target ?? path), `${name} ${posix.basename(file)}`);
  }
}

function remember<Value>(byPath: Map<string, Value>, path: string, value: Value): void {
  byPath.delete(path);
  byPath.set(path, value);
  if (byPath.size > FILES_MAX) byPath.delete(byPath.keys().next().value as string);
}

/**
 * The faults that apply to one occurrence of a point. Without unsynced data, a power loss equals a
 * kill. A shared volume counts as network storage. The sync of a directory never fails alone: ext4
 * then aborts its journal and refuses all further changes.
 */
export function effectsAt(operation: FileOperation): PointEffect[] {
  const { name, hasData, hasUnsynced, isAtomic, isShared } = operation;
  if (isShared === true || !hasUnsynced) return ['kill'];
  const crashes: PointEffect[] = ['kill', 'power-lost'];
  // A small record tears only when it crosses a block, so the fault waits for such a one.
  if (isAtomic !== true) crashes.unshift('power-torn');
  return name === 'sync' && hasData ? [...crashes, 'sync-error'] : crashes;
}
