// Decides whether a traced `syncfs` named a node's volumes or another file system.
//
// The trace has only the descriptor, which may be closed before the trace is read. A descriptor on a
// volume leaves evidence: a directory's handle has not been released yet, and the close of a file
// sends a `flush` before any other request of that thread.

import { fileOf, isExiting, threadsOf } from './processes.ts';
import type { Volume } from './volume.ts';

/** The volumes that the threads of one node have used. */
export type NodeVolumes = Set<Volume>;

const ASSUMED = 'a syncfs whose descriptor was closed at once was counted for the volumes';

export class SyncfsCalls {
  readonly #devices: ReadonlyMap<string, Volume>;
  readonly #sync: (volumes: NodeVolumes) => void;
  /** The calls that count only if a `flush` follows, by thread. */
  readonly #pending = new Map<number, NodeVolumes>();
  /** An exit closes all descriptors, so the node's previous call then decides. */
  readonly #previous = new WeakMap<NodeVolumes, 'volume' | 'elsewhere'>();

  constructor(devices: ReadonlyMap<string, Volume>, sync: (volumes: NodeVolumes) => void) {
    this.#devices = devices;
    this.#sync = sync;
  }

  /** `releasing` is a volume on which a directory was just closed, so that `fd` may be reused. */
  succeeded(thread: number, fd: number, volumes: NodeVolumes, releasing?: Volume): void {
    const file = fileOf(thread, fd);
    const isOnVolume =
      file === null
        ? this.#previous.get(volumes) === 'volume' && isExiting(thread)
        : this.#devices.has(file.device);
    const mayBeDirectory = [...volumes].some((volume) =>
      file === null ? volume.openDirectories > 0 : volume === releasing,
    );
    if (isOnVolume) {
      this.#previous.set(volumes, 'volume');
      this.#sync(volumes);
    } else if (mayBeDirectory) this.#assume(volumes);
    else if (file === null) this.#pending.set(thread, volumes);
    else this.#previous.set(volumes, 'elsewhere');
  }

  /** A thread has closed a file. */
  flushed(closer: number, volume: Volume): void {
    for (const [thread, volumes] of this.#pending) {
      const mayBeNamed = isExiting(closer)
        ? this.#previous.get(volumes) !== 'elsewhere'
        : threadsOf(closer).includes(thread);
      if (!mayBeNamed || !volumes.has(volume)) continue;
      this.#pending.delete(thread);
      this.#assume(volumes);
    }
  }

  /** A thread has sent another request than `flush`. */
  continued(caller: number): void {
    for (const [thread, volumes] of this.#pending) {
      if (thread !== caller && threadsOf(thread).length > 0) continue;
      this.#pending.delete(thread);
      this.#previous.set(volumes, 'elsewhere');
    }
  }

  #assume(volumes: NodeVolumes): void {
    for (const volume of volumes) if (volume.tree.hasUnsynced()) volume.assumed.add(ASSUMED);
    this.#sync(volumes);
  }
}
