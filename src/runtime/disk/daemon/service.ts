// Executes the harness's requests on the volumes of one run.

import { openSync } from 'node:fs';
import { hostMonotonicMs, hostWallMs } from '../../../base/clock.ts';
import { assert } from '../../../base/errors.ts';
import { createRandom } from '../../../base/random.ts';
import type { DiskDamage, DiskState, FailedSyncs } from '../../abilities/disks.ts';
import type { FileDecision } from '../../abilities/points.ts';
import type { CrashModel, PowerFate } from '../../faults.ts';
import { runTool } from '../../sandbox/run-tool.ts';
import {
  type DiskApi,
  type DiskNotice,
  type IoCounts,
  type ModifiedFiles,
  type Paths,
  VOLUMES_MAX,
  type VolumeLoss,
  type VolumePlace,
} from '../api.ts';
import { mount, unmountAll } from '../fuse/mounts.ts';
import { serve } from '../fuse/session.ts';
import { importTree } from '../model/import-tree.ts';
import type { File, Inode } from '../model/inodes.ts';
import type { SyncScope } from '../model/tree.ts';
import {
  damageOneFile,
  LISTED_FILES_MAX,
  listFailedSyncs,
  sumCounts,
  sumLosses,
  wipeVolumes,
} from '../model/volume-group.ts';
import { Authors } from './authors.ts';
import { dataHandlers } from './data-handlers.ts';
import { abortHungDaemons } from './hung-daemons.ts';
import { findModifiedFiles } from './modified-files.ts';
import { nameHandlers } from './name-handlers.ts';
import { OperationGate } from './operation-gate.ts';
import { findOutsideFiles } from './processes.ts';
import { TracedSyncs } from './traced-syncs.ts';
import { Volume } from './volume.ts';
import { xattrHandlers } from './xattr-handlers.ts';

/** Opens and closes the files that are named on stdin. Some may be gone by then. */
const REOPEN = `for (const path of JSON.parse(fs.readFileSync(0)))
  fs.open(path, fs.constants.O_NOFOLLOW | fs.constants.O_NONBLOCK, (error, fd) => error || fs.closeSync(fd))`;

export class DiskService implements DiskApi {
  readonly #source: string;
  readonly #notify: (notice: DiskNotice) => void;
  readonly #volumes = new Map<string, Volume>();
  readonly #mounting: Promise<unknown>[] = [];
  readonly #authors = new Authors();
  readonly #traced = new TracedSyncs();
  readonly #gate = new OperationGate((notice) => this.#notify(notice));
  #checkpointEpochMs = hostWallMs();
  #isClosing = false;

  /** `source` labels the mounts. */
  constructor(source: string, notify: (notice: DiskNotice) => void) {
    this.#source = source;
    this.#notify = notify;
  }

  async mount(places: readonly VolumePlace[], model: CrashModel): Promise<void> {
    if (this.#volumes.size + places.length > VOLUMES_MAX) {
      throw new Error(`storage faults support at most ${VOLUMES_MAX} volumes in a run`);
    }
    for (const { path } of places) this.#refuseOverlap(path);
    const outermostFirst = places.toSorted((a, b) => a.path.length - b.path.length);
    // All are opened before the first mount hides any of them.
    for (const volume of outermostFirst.map((place) => this.#open(place, places, model))) {
      if (this.#isClosing) throw new Error('the file system is shutting down');
      const mounting = mount(this.#source, volume.place.path);
      this.#mounting.push(mounting);
      const handlers = this.#authors.observe(volume, {
        ...nameHandlers(volume),
        ...dataHandlers(volume),
        ...xattrHandlers(volume),
      });
      const device = await mounting;
      serve(device, this.#gate.guard(volume, this.#traced.observe(volume, handlers)), (cause) => {
        if (!this.#isClosing) throw new Error(`${volume.place.path} was unmounted`, { cause });
      });
    }
  }

  async unmount(): Promise<void> {
    this.#isClosing = true;
    this.#gate.close();
    await Promise.allSettled(this.#mounting);
    await Promise.all([unmountAll(this.#source), this.#traced.close()]);
  }

  abortHung(): Promise<void> {
    return abortHungDaemons(this.#source);
  }

  async setSetup(paths: Paths, isOn: boolean): Promise<void> {
    for (const volume of this.#select(paths)) volume.setSetup(isOn);
  }

  async checkpoint(savesOlder: boolean, agentPids: readonly number[] = []): Promise<void> {
    const isServer = this.#authors.finish(agentPids);
    this.#traced.catchUp();
    for (const volume of this.#volumes.values()) {
      volume.checkpoint(savesOlder, isServer);
      volume.assumed.clear();
      volume.reliedOnSyncAll = false;
    }
    this.#checkpointEpochMs = hostWallMs();
  }

  async setState(paths: Paths, state: DiskState): Promise<void> {
    for (const volume of this.#select(paths)) {
      volume.setState(state);
      if (state.readFailPercent !== undefined) await dropCaches(volume, volume.tree.files());
    }
  }

  async holdSyncs(paths: Paths): Promise<void> {
    for (const volume of this.#select(paths)) volume.power = 'failing';
  }

  async arm(paths: Paths, node: string, keepsData: boolean, skipped = 0): Promise<void> {
    let left = skipped;
    for (const volume of this.#select(paths)) {
      volume.onSync = (inode: Inode, scope: SyncScope): void => {
        if (left-- > 0) return;
        void this.disarm(paths);
        void this.holdSyncs(paths);
        if (keepsData) volume.tree.sync(inode, scope);
        this.#notify({ syncing: node });
      };
    }
  }

  async disarm(paths: Paths): Promise<void> {
    for (const volume of this.#select(paths)) volume.onSync = null;
  }

  async watch(path: string, node: string, agentPid: number, ignoresRoutine = false): Promise<void> {
    this.#gate.ignoresRoutine = ignoresRoutine;
    for (const volume of this.#select([path])) this.#gate.watch(volume, node, agentPid);
  }

  async decide(ticket: number, decision: FileDecision): Promise<void> {
    this.#gate.decide(ticket, decision);
  }

  async cutPower(paths: Paths, fate: PowerFate): Promise<VolumeLoss> {
    this.#traced.catchUp();
    const nowMs = hostMonotonicMs();
    const losses = await Promise.all(
      this.#select(paths).map(async (volume) => ({ volume, ...(await volume.cutPower(fate)) })),
    );
    const { problem } = this.#traced;
    const loss = sumLosses(losses, nowMs);
    const assumed = losses.flatMap(({ volume }) => [...volume.assumed]).concat(loss.assumed ?? []);
    return {
      ...loss,
      ...(assumed.length > 0 && { assumed }),
      ...(losses.some(({ volume }) => volume.reliedOnSyncAll) && { reliedOnSyncAll: true }),
      ...(problem !== null && { untraced: problem }),
    };
  }

  async damage(paths: Paths, damage: DiskDamage, seed: number): Promise<string | null> {
    if (damage.type === 'wipe') return wipe(this.#select(paths));
    const done = damageOneFile(this.#select(paths), damage, createRandom(seed));
    if (done === null) return null;
    await dropCaches(done.volume, [done.file]);
    return done.description;
  }

  async counts(paths: Paths): Promise<IoCounts> {
    return sumCounts(this.#select(paths));
  }

  async failedSyncs(paths: Paths): Promise<readonly FailedSyncs[]> {
    return listFailedSyncs(this.#select(paths));
  }

  async outsideFiles(agentPid: number): Promise<readonly string[]> {
    const paths = new Set(findOutsideFiles(agentPid, this.#checkpointEpochMs));
    return [...paths].slice(0, LISTED_FILES_MAX);
  }

  modifiedFiles(agentPid: number, root: string): Promise<ModifiedFiles> {
    return findModifiedFiles(agentPid, root, this.#checkpointEpochMs);
  }

  /** Importing such a directory would read from this process's own mount. */
  #refuseOverlap(path: string): void {
    const overlapping = [...this.#volumes.values()]
      .flatMap(({ place, realPath }) => [place.path, realPath])
      .find((other) => `${path}/`.startsWith(`${other}/`) || other.startsWith(`${path}/`));
    if (overlapping !== undefined) {
      throw new Error(`${path} overlaps the volume ${overlapping}, which is already mounted`);
    }
  }

  #open(place: VolumePlace, all: readonly VolumePlace[], model: CrashModel): Volume {
    // A descriptor still leads to the real directory after the mount has covered it.
    const base = `/proc/self/fd/${openSync(place.path, 'r')}`;
    const nested = all
      .filter(({ path }) => path.startsWith(`${place.path}/`))
      .map(({ path }) => path.slice(place.path.length));
    const volume = new Volume(
      place,
      base,
      importTree(base, model, nested),
      createRandom(place.seed),
    );
    if (place.isWipeable === true) volume.tree.saveInitial();
    this.#volumes.set(place.path, volume);
    return volume;
  }

  #select(paths: Paths): Volume[] {
    return paths.map((path) => {
      const volume = this.#volumes.get(path);
      assert(volume !== undefined, `${path} is mounted`);
      return volume;
    });
  }
}

async function wipe(volumes: readonly Volume[]): Promise<string | null> {
  const description = wipeVolumes(volumes);
  await Promise.all(volumes.map((volume) => volume.expireCaches()));
  return description;
}

/**
 * The kernel drops the pages of a stale file when it is opened. Files that are open already are
 * opened again by a child process: an invalidation message could block this one beyond SIGKILL.
 */
async function dropCaches(volume: Volume, files: readonly File[]): Promise<void> {
  for (const file of files) file.isStale = true;
  const open = files.filter(({ handles, links }) => handles > 0 && links > 0);
  if (open.length === 0) return;
  const paths = open.map(({ path }) => `${volume.place.path}${path}`);
  await runTool([process.execPath, '-e', REOPEN], JSON.stringify(paths));
}
