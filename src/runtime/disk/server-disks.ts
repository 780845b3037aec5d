// Storage faults for real servers, in both runtimes: maps nodes to volumes, and coordinates the
// file system with the kills and restarts of nodes.

import type { Clock } from '../../base/clock.ts';
import { assert, HarnessError } from '../../base/errors.ts';
import { createRandom, type Random } from '../../base/random.ts';
import { sanitize } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { DataLoss, DiskDamage, DiskStatistics, Disks } from '../abilities/disks.ts';
import { damageLimit } from '../deployment/damage-limit.ts';
import type { CrashModel, PowerFate } from '../faults.ts';
import type { DiskHost } from '../sandbox/disk-host.ts';
import type { ClusterSpec } from '../types.ts';
import type { OperationNotice, Paths, VolumePlace } from './api.ts';
import type { DiskClient } from './client.ts';
import { OutsideFiles } from './outside-files.ts';
import { toDataLoss, toStatistics } from './statistics.ts';
import { testedServers } from './tested-servers.ts';
import { lossWarnings } from './warnings.ts';

export type DataDirectory = Pick<VolumePlace, 'path' | 'label'>;

/** A node or a helper service. */
export interface DiskUser {
  /** The agent in its network namespace, as the file system's process sees it. */
  readonly agentPid: number;
  /** The directory to which only this node writes, as the node sees it. */
  readonly root: string;
  isUp(): boolean;
  kill(): Promise<void>;
  /** Its volumes were wiped, so its next start must set them up again. */
  onWiped?(): void;
}

interface Member extends DiskUser {
  /** The labels of its writable volumes, by path. */
  readonly volumes: Map<string, string>;
  readonly losses: DataLoss[];
  readonly damages: string[];
  readonly outside: OutsideFiles;
  readonly shared: Set<string>;
  readonly random: Random;
  /** What a crash during its next sync does. */
  armed: PowerFate;
  /** Settles when its latest power loss is complete. */
  crash: Promise<void>;
  /** Whether the gate has stopped its current incarnation. */
  isStopped: boolean;
}

export class ServerDisks {
  readonly ability: Required<Disks>;
  readonly #client: DiskClient;
  readonly #spec: ClusterSpec;
  readonly #clock: Clock;
  readonly #discardUnsent: DiskHost['discardUnsent'];
  readonly #random: Random;
  readonly #members = new Map<NodeId, Member>();
  readonly #mounted = new Set<string>();
  #isInMainPhase = false;

  constructor(client: DiskClient, spec: ClusterSpec, { clock, fail, discardUnsent }: DiskHost) {
    this.#discardUnsent = discardUnsent;
    this.#client = client;
    this.#spec = spec;
    this.#clock = clock;
    this.#random = createRandom(spec.seed).fork('disks');
    client.onNotice((notice) => {
      if ('ticket' in notice) void this.#decide(notice).catch(fail);
      else void this.#cutPower(notice.syncing, this.#member(notice.syncing).armed).catch(fail);
    });
    client.onLost((reason) => fail(lostError(reason)));
    const { replicas, minority } = damageLimit(spec);
    this.ability = {
      spareDisks: this.#random.shuffle(replicas).slice(0, minority),
      checkpoint: async () => {
        const agentPids = testedServers(spec).map((id) => this.#member(id).agentPid);
        await client.call('checkpoint', spec.needs?.includes('restore-files') === true, agentPids);
        this.#isInMainPhase = true;
      },
      withVolumes: () => spec.nodes.filter((id) => this.#member(id).volumes.size > 0),
      setDisk: (id, state) => client.call('setState', this.#exclusive(id), state),
      damageDisk: (id, damage) => this.#damage(id, damage),
      diskStatistics: (id) => this.#statistics(id),
      cutPower: (id, fate) => this.#cutPower(id, fate),
      killAtSync: (id, fate, skipped = 0) => {
        this.#member(id).armed = fate === 'torn' ? 'torn' : 'lost';
        return client.call('arm', this.#exclusive(id), id, fate === 'kept', skipped);
      },
    };
  }

  add(id: NodeId, user: DiskUser): void {
    this.#members.set(id, {
      ...user,
      volumes: new Map(),
      losses: [],
      damages: [],
      outside: new OutsideFiles(id, this.#spec.onWarning),
      shared: new Set(),
      random: this.#random.fork(id),
      armed: 'lost',
      crash: Promise.resolve(),
      isStopped: false,
    });
  }

  /** Mounts those that are not mounted yet. `owner` names their random streams. */
  async mount(owner: string, directories: readonly DataDirectory[]): Promise<void> {
    const places: VolumePlace[] = [];
    const isWipeable = this.#spec.needs?.includes('wipe-disks') === true;
    for (const { path, label } of directories) {
      if (this.#mounted.has(path)) continue;
      this.#mounted.add(path);
      const seed = this.#random.fork(`${owner}:${label}`).uint32();
      places.push({ path, label, seed, isWipeable });
    }
    await this.#client.call('mount', places, this.#model);
  }

  /** Records that a service may write to a directory, if that is mounted. */
  async assign(id: NodeId, { path, label }: DataDirectory): Promise<void> {
    if (!this.#mounted.has(path)) return;
    const { volumes, agentPid } = this.#member(id);
    volumes.set(path, label);
    const { file, fileServices = [id], ignoresRoutine = false } = this.#spec.gate ?? {};
    if (file !== undefined && fileServices.includes(id))
      await this.#client.call('watch', path, id, agentPid, ignoresRoutine);
  }

  /** Cancels a kill at the next sync, and waits for a power loss in progress. */
  async beforeStart(id: NodeId): Promise<void> {
    const { volumes } = this.#member(id);
    await this.#client.call('disarm', [...volumes.keys()]);
    const members = [...this.#members.values()];
    const sharing = members.filter((one) =>
      [...volumes.keys()].some((path) => one.volumes.has(path)),
    );
    await Promise.all([this.#member(id), ...sharing].map(({ crash }) => crash));
    if (!this.#member(id).isUp()) this.#member(id).isStopped = false;
  }

  /** Exempts Ordeal's own writes to the volumes of a stopped node from faults. */
  async setUp(id: NodeId, work: () => Promise<void>): Promise<void> {
    const paths = [...this.#member(id).volumes.keys()];
    await this.#client.call('setSetup', paths, true);
    try {
      await work();
    } finally {
      await this.#client.call('setSetup', paths, false);
    }
  }

  /** Ends all services before the unmount, which would fill their logs with I/O errors. */
  async killAll(): Promise<void> {
    await Promise.allSettled([...this.#members.values()].map(({ kill }) => kill()));
  }

  get #model(): CrashModel {
    return this.#spec.fileSystem?.model ?? 'ext4';
  }

  async #decide({ ticket, operation }: OperationNotice): Promise<void> {
    const member = this.#member(operation.node);
    const decision = member.isStopped ? 'stop' : (this.#spec.gate?.file?.(operation) ?? 'pass');
    member.isStopped = decision === 'stop';
    if (decision === 'pass') await this.#spec.gate?.holdFile?.(operation);
    await this.#client.call('decide', ticket, decision);
  }

  #cutPower(id: NodeId, fate: PowerFate): Promise<void> {
    const member = this.#member(id);
    member.crash = member.crash.then(async () => {
      await this.#findOutside(member);
      const time = this.#clock.now();
      await this.#client.call('holdSyncs', this.#exclusive(id));
      await member.kill();
      // A shared volume loses power with the last of its writers.
      const paths = this.#unshared(id, (other) => this.#member(other).isUp());
      const now = this.#clock.now();
      const [loss, unsent] = await Promise.all([
        this.#client.call('cutPower', paths, fate),
        this.#discardUnsent(id),
      ]);
      member.losses.push({ ...toDataLoss(loss, time, now), ...unsent });
      const isFsyncOnly = this.#spec.fileSystem?.isFsyncOnly?.(id);
      for (const warning of lossWarnings(loss, isFsyncOnly)) this.#spec.onWarning?.(warning);
    });
    return member.crash;
  }

  async #damage(id: NodeId, damage: DiskDamage): Promise<string | null> {
    if (damage.lastCopy !== true && !this.ability.spareDisks.includes(id)) return null;
    const { random, damages, crash, onWiped } = this.#member(id);
    await crash;
    const files = damage.files ?? this.#spec.fileSystem?.files;
    const aimed = files === undefined ? damage : { ...damage, files };
    const done = await this.#client.call('damage', this.#exclusive(id), aimed, random.uint32());
    if (done === null) return null;
    if (!damage.isReplacement) damages.push(done);
    if (damage.type === 'wipe') onWiped?.();
    return done;
  }

  async #statistics(id: NodeId): Promise<DiskStatistics> {
    const member = this.#member(id);
    const { volumes, losses, damages, outside, shared } = member;
    await member.crash;
    await this.#findOutside(member);
    if (this.#isInMainPhase && member.isUp() && outside.data.size === 0) {
      const modified = await this.#client.call('modifiedFiles', member.agentPid, member.root);
      outside.addModified(modified, volumes.size > 0);
    }
    return toStatistics(await this.#client.call('counts', [...volumes.keys()]), damages, {
      model: this.#model,
      volumes: volumes.size,
      losses: [...losses],
      outside: [...outside.data],
      shared: [...shared],
      failedSyncs: await this.#client.call('failedSyncs', [...volumes.keys()]),
    });
  }

  async #findOutside({ agentPid, outside, isUp }: Member): Promise<void> {
    if (!isUp()) return;
    for (const path of await this.#client.call('outsideFiles', agentPid)) outside.data.add(path);
  }

  /** The volumes that no other node, and no running helper, writes to. */
  #exclusive(id: NodeId): Paths {
    return this.#unshared(
      id,
      (other) => this.#spec.nodes.includes(other) || this.#member(other).isUp(),
    );
  }

  /** The volumes without another writer for which `matters` holds. Notes the rest as `shared`. */
  #unshared(id: NodeId, matters: (other: NodeId) => boolean): Paths {
    const { volumes, shared } = this.#member(id);
    const others = [...this.#members].filter(([other]) => other !== id && matters(other));
    const paths: string[] = [];
    shared.clear();
    for (const [path, label] of volumes) {
      if (others.some(([, other]) => other.volumes.has(path))) shared.add(label);
      else paths.push(path);
    }
    return paths;
  }

  #member(id: NodeId): Member {
    const member = this.#members.get(id);
    assert(member !== undefined, `${id} has a disk`);
    return member;
  }
}

function lostError(reason: string): HarnessError {
  return new HarnessError({
    message: `the file system for storage faults was lost: ${sanitize(reason)}`,
    hint: 'its process was killed externally, or the machine is out of memory or disk space',
  });
}
