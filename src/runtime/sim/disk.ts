// The disk of a node. It outlives the node's lives. Only what was synced survives a crash for
// certain; what faults and the profile do beyond that, it does with draws of its own, and to nodes
// only that the atlas allows.

import { StorageError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import { count } from '../../base/text.ts';
import type { LazyText, NodeId } from '../../node/types.ts';
import type { InspectedNode } from '../../system/invariant.ts';
import type { DiskDamage, DiskState, DiskStatistics } from '../abilities/disks.ts';
import type { PowerFate, UnsyncedFate } from '../faults.ts';
import type { DamageAtlas } from './atlas.ts';
import { damageText } from './damage.ts';
import { DiskFile, type FileChange } from './disk-file.ts';
import { textOf } from './file-text.ts';
import { drawLatencyNs } from './latency.ts';
import type { DiskProfile } from './profile.ts';

const MILLION = 1_000_000;
/** Syncs of nothing that a probe tries. */
const PROBE_SYNCS = 20;

/** What a sync that is under way will do, and when. */
export interface SyncPlan {
  readonly delayNs: number;
  readonly outcome: 'keep' | 'lie' | 'fail';
  /** Why it fails. */
  readonly error: StorageError | null;
  /** The node crashes when the sync ends, and what becomes of the data; null for no crash. */
  readonly crash: UnsyncedFate | null;
  /** The order to crash that this sync carries out; null where there is none. */
  readonly order: number | null;
  /** The number of the first change that was not synced when it began. */
  readonly from: number;
  /** Changes that it covers: all up to this number. */
  readonly upTo: number;
}

export class SimDisk {
  readonly #node: NodeId;
  readonly #profile: DiskProfile;
  readonly #atlas: DamageAtlas;
  readonly #syncs: Random;
  readonly #crashes: Random;
  readonly #damages: Random;
  readonly #probes: Random;
  readonly #files = new Map<string, DiskFile>();
  /** Files that were followed before their first write. The order of `#files` affects faults. */
  readonly #unwritten = new Map<string, DiskFile>();
  /** The files of the changes that are not synced, oldest first; the first has number `#first`. */
  #journal: DiskFile[] = [];
  #first = 0;
  #synced = 0;
  /** A failed sync has discarded changes up to this number. */
  #lostUpTo = 0;
  #state: DiskState = {};
  #crashNextSync: UnsyncedFate | null = null;
  #skippedSyncs = 0;
  /** Counts orders to crash, and their being called off. */
  #orders = 0;
  readonly #counts = { syncs: 0, slowed: 0, failed: 0, lied: 0, lostChanges: 0 };
  readonly #damaged: string[] = [];

  constructor(node: NodeId, profile: DiskProfile, atlas: DamageAtlas, random: Random) {
    this.#node = node;
    this.#profile = profile;
    this.#atlas = atlas;
    this.#syncs = random.fork('syncs');
    this.#crashes = random.fork('crashes');
    this.#damages = random.fork('damages');
    this.#probes = random.fork('probes');
  }

  read(name: string): string | null {
    return this.#files.get(name)?.live?.read() ?? null;
  }

  parts(name: string): readonly LazyText[] | null {
    return this.#files.get(name)?.live?.parts() ?? null;
  }

  followSynced(name: string): ReturnType<InspectedNode['followSynced']> {
    const file = this.#files.get(name) ?? this.#unwritten.get(name) ?? new DiskFile();
    if (!this.#files.has(name)) this.#unwritten.set(name, file);
    const next = file.followSynced();
    return () =>
      next().map((change) => ({
        text: change.type === 'remove' ? '' : textOf(change.text),
        replaces: change.type !== 'append',
      }));
  }

  /** Returns the file's new length. */
  change(name: string, change: FileChange): number {
    let file = this.#files.get(name);
    if (file === undefined) {
      file = this.#unwritten.get(name) ?? new DiskFile();
      this.#files.set(name, file);
    }
    file.change(change);
    // Mostly it stays the only one, and `push` would make room for 17.
    if (this.#journal.length === 0) this.#journal = [file];
    else this.#journal.push(file);
    return file.live?.length ?? 0;
  }

  /** Sets how the disk misbehaves; `{}` is right again. */
  setState(state: DiskState): void {
    this.#state = state;
  }

  /** Arms a crash for the sync that follows `skipped` others. Null cancels it. */
  armCrash(fate: UnsyncedFate | null, skipped = 0): void {
    this.#crashNextSync = fate;
    this.#skippedSyncs = skipped;
    this.#orders++;
  }

  /**
   * What becomes of the node at the end of a sync: an order to crash may have been called off
   * meanwhile.
   */
  crashOf({ crash, order }: SyncPlan): UnsyncedFate | null {
    return order === null || order === this.#orders ? crash : null;
  }

  get written(): number {
    return this.#first + this.#journal.length;
  }

  get synced(): number {
    return this.#synced;
  }

  get statistics(): DiskStatistics {
    return { ...this.#counts, damages: [...this.#damaged] };
  }

  /**
   * Tries some syncs that no node asked for and that keep nothing, and counts what the fault does
   * to them.
   */
  probe(): void {
    const { syncDelayMs = 0, full, syncFailPercent = 0, syncLiePercent = 0 } = this.#state;
    const hit = (percentage: number): boolean =>
      this.#probes.chance(Math.round(percentage * 10_000), MILLION);
    for (let index = 0; index < PROBE_SYNCS; index++) {
      this.#counts.syncs++;
      if (syncDelayMs > 0) this.#counts.slowed++;
      if (full === true || hit(syncFailPercent)) this.#counts.failed++;
      else if (this.#mayLie() && hit(syncLiePercent)) this.#counts.lied++;
    }
  }

  /** Draws what will come of a sync that starts now. */
  planSync(): SyncPlan {
    const profile = this.#profile;
    let delayNs = drawLatencyNs(profile.syncLatency, this.#syncs);
    if (this.#happens(profile.slowSyncPpm)) {
      delayNs += drawLatencyNs(profile.slowSyncLatency, this.#syncs);
    }
    const slowedMs = this.#state.syncDelayMs ?? 0;
    delayNs += Math.round(slowedMs * 1e6);
    const isDue = this.#crashNextSync !== null && this.#skippedSyncs-- <= 0;
    const order = isDue ? this.#orders : null;
    const crash = this.#drawCrash(isDue);
    const error = this.#refusal();
    const outcome = error !== null ? 'fail' : this.#lies() ? 'lie' : 'keep';
    this.#counts.syncs++;
    if (slowedMs > 0) this.#counts.slowed++;
    if (outcome === 'fail') this.#counts.failed++;
    if (outcome === 'lie') this.#counts.lied++;
    return { delayNs, outcome, error, crash, order, from: this.#first, upTo: this.written };
  }

  #drawCrash(isDue: boolean): UnsyncedFate | null {
    const asked = isDue ? this.#crashNextSync : null;
    if (isDue) this.#crashNextSync = null;
    const happens = this.#happens(this.#profile.crashSyncPpm);
    if (asked !== null || !happens) return asked;
    if (!this.#syncs.chance(1, 2)) return 'kept';
    return this.#profile.unsyncedSurvive === 'torn' ? 'torn' : 'lost';
  }

  /** Carries out what a sync does to the data when it ends. Returns its error, or null. */
  finishSync(planned: SyncPlan): StorageError | null {
    // If an overlapping sync failed and discarded changes that this one covers, it fails too.
    const isOvertaken = planned.error === null && planned.from < this.#lostUpTo;
    const plan: SyncPlan = isOvertaken
      ? { ...planned, outcome: 'fail', error: this.#syncError() }
      : planned;
    this.#settle(plan);
    return plan.error;
  }

  #settle(plan: SyncPlan): void {
    if (plan.outcome === 'lie') return;
    const count = plan.upTo - this.#first;
    if (count <= 0) return; // a sync that began later was faster, and covered these changes too
    if (plan.outcome === 'keep') this.#synced = plan.upTo;
    else this.#lostUpTo = plan.upTo;
    const journal = this.#journal;
    this.#journal = count < journal.length ? journal.splice(count) : [];
    this.#first += count;
    for (let index = 0; index < journal.length; index++) {
      const file = journal[index] as DiskFile;
      // The changes of one file mostly come in a row; one call for the row lets the file take a
      // short cut.
      let row = 1;
      while (journal[index + 1] === file) {
        row++;
        index++;
      }
      if (plan.outcome === 'keep') file.commit(row);
      else file.forget(row);
    }
  }

  /**
   * The node crashed: what was not synced is lost, as far as the profile or the fault that did it
   * says.
   */
  crash(fate?: UnsyncedFate | PowerFate): void {
    const torn = fate === undefined ? this.#profile.unsyncedSurvive === 'torn' : fate === 'torn';
    const random = torn || fate === 'partial' ? this.#crashes : null;
    this.#counts.lostChanges += this.#journal.length;
    for (const file of this.#files.values()) file.crash(random, torn);
    this.#first += this.#journal.length;
    this.#journal = [];
    // What a node finds when it starts again is on its disk, whether or not it was ever synced.
    this.#synced = this.#first;
    const flips = this.#strikes(this.#profile.bitFlipPpm);
    const truncates = this.#strikes(this.#profile.truncatePpm);
    if (flips) this.damage({ type: 'bit-flip' });
    if (truncates) this.damage({ type: 'truncate' });
  }

  /** Damages synced data, and describes the damage. Null without data, or if the atlas forbids it. */
  damage(damage: DiskDamage): string | null {
    if (damage.lastCopy !== true && !this.#atlas.mayDamage(this.#node)) return null;
    if (damage.type === 'wipe') return this.#wipe(damage);
    const names = [...this.#files.keys()].filter((name) => this.#files.get(name)?.synced?.read());
    if (names.length === 0) return null;
    const name = this.#damages.pick(names);
    const file = this.#files.get(name) as DiskFile;
    const { text, what } = damageText(file.synced?.read() ?? '', damage, this.#damages);
    file.damage(text);
    const sentence = `${this.#node}: ${what} of file ${name}`;
    this.#damaged.push(sentence);
    return sentence;
  }

  /** The node is down, so no change is pending and no file has a follower. */
  #wipe({ isReplacement }: DiskDamage): string | null {
    const stored = [...this.#files.values()].filter(({ synced }) => synced !== null);
    if (stored.length === 0) return null;
    this.#files.clear();
    this.#unwritten.clear();
    const sentence = `its data (${count(stored.length, 'file')})`;
    if (!isReplacement) this.#damaged.push(sentence);
    return sentence;
  }

  #refusal(): StorageError | null {
    const { capacity } = this.#profile;
    const fails =
      this.#happens(this.#profile.failSyncPpm) || this.#percent(this.#state.syncFailPercent ?? 0);
    if (this.#state.full === true || (capacity !== null && this.#size() > capacity)) {
      return new StorageError({ message: `disk of ${this.#node} is full` });
    }
    return fails ? this.#syncError() : null;
  }

  #syncError(): StorageError {
    return new StorageError({ message: `disk of ${this.#node} failed to sync` });
  }

  #lies(): boolean {
    const lies =
      this.#happens(this.#profile.lieSyncPpm) || this.#percent(this.#state.syncLiePercent ?? 0);
    return lies && this.#mayLie();
  }

  #mayLie(): boolean {
    return this.#state.lastCopy === true || this.#atlas.mayDamage(this.#node);
  }

  #size(): number {
    let size = 0;
    for (const file of this.#files.values()) size += file.live?.read().length ?? 0;
    return size;
  }

  #happens(ppm: number): boolean {
    return ppm > 0 && this.#syncs.chance(ppm, MILLION);
  }

  #percent(percentage: number): boolean {
    return percentage > 0 && this.#syncs.chance(Math.round(percentage * 10_000), MILLION);
  }

  #strikes(ppm: number): boolean {
    return ppm > 0 && this.#crashes.chance(ppm, MILLION);
  }
}
