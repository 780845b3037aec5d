// Applies `sync`, `syncfs` and `sync_file_range`, which Linux does not pass to FUSE, from a kernel
// trace. The trace is read before every change, so each call takes effect in program order.
// It also supplies the range of an `msync`, which FUSE receives as a sync of the whole file.

import { createRealClock, hostMonotonicMs, sleep } from '../../../base/clock.ts';
import { assert, messageOf } from '../../../base/errors.ts';
import { neighboursIn } from '../../sandbox/neighbours.ts';
import { labelOf, listMounts } from '../fuse/mounts.ts';
import type { Handler, Handlers, Reply, Request } from '../fuse/protocol.ts';
import { File } from '../model/inodes.ts';
import type { Range } from '../model/ranges.ts';
import type { RangeCall, ThreadEvent } from '../trace/events.ts';
import { removeInstances, TraceInstance } from '../trace/instance.ts';
import { isFromMapping } from './data-handlers.ts';
import { fileOf, isExiting, mappedRange, nodeNetworkOf, threadsOf } from './processes.ts';
import { type NodeVolumes, SyncfsCalls } from './syncfs-calls.ts';
import type { Volume } from './volume.ts';

/** Requests that change nothing, and return no descriptor. */
const PASSIVE = /^(init|lookup|forget|batchForget|statfs|releasedir|(get|list|read).*)$/;
/** Keeps the kernel's buffer from overflowing while no request arrives. */
const READ_INTERVAL_MS = 200;
/** A later writeback is the kernel's own. */
const WRITEBACK_MS = 500;
const CLOSED_CALLS_MAX = 1_024;

export class TracedSyncs {
  /** Why calls may have been missed; null if none was. */
  problem: string | null = null;
  #trace: TraceInstance | null = null;
  #opening: Promise<void> | null = null;
  readonly #byDevice = new Map<string, Volume>();
  readonly #byNetwork = new Map<string, NodeVolumes>();
  readonly #byThread = new Map<number, NodeVolumes>();
  /** The volumes that no process has changed since a `sync` or `syncfs`, with its time. */
  readonly #syncedAtMs = new Map<Volume, number>();
  /** The latest `syncfs` or `sync_file_range` of each thread. */
  readonly #calls = new Map<number, RangeCall>();
  readonly #syncfs = new SyncfsCalls(this.#byDevice, (volumes) => this.#syncAll(volumes));
  /** The addresses of the `msync` that each thread is executing. */
  readonly #msyncs = new Map<number, Range>();
  /** Calls whose descriptor was closed before the trace was read. The `flush` names their file. */
  #closedCalls: (RangeCall & { readonly thread: number })[] = [];

  /** Wraps the handlers of a mounted volume. */
  observe(volume: Volume, handlers: Handlers): Handlers {
    const observed = Object.entries(handlers).map(([name, handler]) => [
      name,
      PASSIVE.test(name)
        ? handler
        : this.#wrap(
            volume,
            name === 'fsync' ? this.#withRange(handler) : handler,
            name === 'write',
          ),
    ]);
    const mount = listMounts('self').findLast(({ path }) => path === volume.realPath);
    assert(mount !== undefined, `${volume.realPath} is in the mount table`);
    assert(labelOf(mount) !== null, `${volume.realPath} has Ordeal's label in the mount table`);
    this.#byDevice.set(mount.device, volume);
    return {
      ...Object.fromEntries(observed),
      flush: (request) => this.#flush(volume, request),
      releasedir: (request) => {
        this.catchUp(volume);
        return handlers.releasedir?.(request) ?? 0;
      },
    };
  }

  /** Applies all calls that have returned. See `SyncfsCalls.succeeded` for `releasing`. */
  catchUp(releasing?: Volume): void {
    for (const event of this.#trace?.read() ?? []) {
      if (event.type === 'overflow') {
        this.problem = 'the trace buffer overflowed';
        this.#msyncs.clear();
      } else this.#apply(event, releasing);
    }
  }

  async close(): Promise<void> {
    this.#opening ??= Promise.resolve();
    await this.#opening;
    this.#trace?.close();
    this.#trace = null;
    await removeInstances();
  }

  #wrap(volume: Volume, handler: Handler, isWrite: boolean): Handler {
    return (request) => {
      const { pid } = request;
      this.catchUp();
      if (isWrite && isFromMapping(request)) return this.#writeBack(volume, handler, request);
      if (pid !== 0) {
        this.#syncedAtMs.delete(volume);
        this.#syncfs.continued(pid);
      }
      this.#closedCalls = this.#closedCalls.filter(({ thread }) => thread !== pid);
      const isFollowed = this.#byThread.get(pid)?.add(volume) !== undefined;
      const isUnavailable = this.#trace === null && this.problem !== null;
      if (isFollowed || isUnavailable || pid === 0) return handler(request);
      const network = nodeNetworkOf(pid);
      // The harness and the container engine write only during the setup.
      if (network === null && (!isWrite || volume.isInSetup)) return handler(request);
      const copy: Request = { ...request, body: Buffer.from(request.body) };
      return this.#follow(pid, network, volume).then(() => handler(copy) ?? 0);
    };
  }

  #withRange(sync: Handler): Handler {
    return (request) => {
      const { pid, inodeId, body } = request;
      const addresses = this.#msyncs.get(pid);
      if (addresses === undefined) return sync(request);
      const copy: Request = { ...request, body: Buffer.from(body) };
      return mappedRange(pid, inodeId, addresses).then((mapped) => sync({ ...copy, mapped }) ?? 0);
    };
  }

  /** Starts to trace all threads of a node, or those of one process outside the nodes. */
  async #follow(thread: number, network: string | null, volume: Volume): Promise<void> {
    this.#opening ??= this.#open();
    await this.#opening;
    const known = network === null ? undefined : this.#byNetwork.get(network);
    const volumes: NodeVolumes = (known ?? new Set()).add(volume);
    if (network !== null) this.#byNetwork.set(network, volumes);
    // The second pass finds threads that started during the first.
    for (let pass = 0; pass < 2; pass++) {
      const processes = network === null ? [] : neighboursIn(network, null).map(({ pid }) => pid);
      const threads = [thread, ...processes].flatMap(threadsOf);
      this.catchUp();
      const added = threads.filter((id) => !this.#byThread.has(id));
      if (added.length === 0) return;
      await this.#trace?.follow(added);
      for (const id of added) this.#byThread.set(id, volumes);
    }
  }

  async #open(): Promise<void> {
    try {
      this.#trace = await TraceInstance.open();
      void this.#poll();
    } catch (error) {
      this.problem = messageOf(error);
    }
  }

  async #poll(): Promise<void> {
    const clock = createRealClock();
    while (this.#trace !== null) {
      await sleep(clock, READ_INTERVAL_MS);
      this.catchUp();
    }
  }

  #apply(event: ThreadEvent, releasing?: Volume): void {
    const { thread } = event;
    const volumes = this.#byThread.get(thread);
    switch (event.type) {
      case 'forked':
        if (volumes !== undefined) this.#byThread.set(event.child, volumes);
        return;
      case 'exited':
        this.#byThread.delete(thread);
        this.#calls.delete(thread);
        this.#msyncs.delete(thread);
        return;
      case 'msync':
        if (event.addresses === null) this.#msyncs.delete(thread);
        else this.#msyncs.set(thread, event.addresses);
        return;
      case 'syncfs-succeeded':
        if (volumes === undefined) return;
        this.#syncfs.succeeded(thread, this.#calls.get(thread)?.fd ?? -1, volumes, releasing);
        return;
      case 'synced-all':
        this.#syncAll(volumes);
        return;
      case 'called':
        this.#calls.set(thread, event.call);
        return;
      case 'range-succeeded':
        this.#completeCall(thread);
    }
  }

  #syncAll(volumes: NodeVolumes | undefined): void {
    for (const volume of volumes ?? []) {
      volume.reliedOnSyncAll ||= volume.tree.hasUnsynced();
      volume.syncAll();
      this.#syncedAtMs.set(volume, hostMonotonicMs());
    }
  }

  /** On FUSE, `syncfs` only starts the writeback of mapped pages, which arrives after it returns. */
  #writeBack(volume: Volume, handler: Handler, request: Request): ReturnType<Handler> {
    const reply = handler(request);
    if (this.problem !== null)
      volume.assumed.add(`each msync was counted for its whole file (${this.problem})`);
    const sinceMs = hostMonotonicMs() - (this.#syncedAtMs.get(volume) ?? Number.NEGATIVE_INFINITY);
    if (sinceMs < WRITEBACK_MS) volume.syncAll();
    return reply;
  }

  #completeCall(thread: number): void {
    const call = this.#calls.get(thread);
    if (call === undefined) return;
    const file = fileOf(thread, call.fd);
    if (file === null) {
      if (this.#closedCalls.push({ ...call, thread }) > CLOSED_CALLS_MAX) this.#closedCalls.shift();
    } else if (Number.isNaN(file.inodeId)) this.problem = 'tracing requires Linux 5.14';
    else syncRange(this.#byDevice.get(file.device), file.inodeId, call);
  }

  /** A thread closes a descriptor, and waits for this reply. */
  #flush(volume: Volume, { pid, inodeId }: Request): Reply {
    this.catchUp();
    this.#syncfs.flushed(pid, volume);
    if (this.#closedCalls.length === 0) return 0;
    const threads = threadsOf(pid);
    const own = this.#closedCalls.filter(({ thread }) => threads.includes(thread));
    for (const call of own) syncRange(volume, inodeId, call);
    // An exit closes all descriptors at once, so the file may be any of them.
    if (!isExiting(pid))
      this.#closedCalls = this.#closedCalls.filter((call) => !own.includes(call));
    return 0;
  }
}

function syncRange(volume: Volume | undefined, inodeId: number, { range, flags }: RangeCall): void {
  const file = volume?.tree.inodes.get(inodeId);
  if (file instanceof File) volume?.tree.syncFileRange(file, range, flags);
}
