// The host that comes with Ordeal: it gives a node program its world, and can skew its clock.

import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { builtFile } from '../../base/built-files.ts';
import { hostWallMs } from '../../base/clock.ts';
import type { HostConfig } from '../../node/host.ts';
import type { Body, MetricValues, NodeId } from '../../node/types.ts';
import type { ClockOffset, ClockState } from '../types.ts';
import type { HostParts, NodeHost } from './node-host.ts';

const RIGHT_CLOCK_PPM = 1_000_000;

/** A skew, and when it was set: a host forgets it when it dies, and is told again. */
interface Skew extends ClockState {
  /** Nanoseconds. */
  readonly since: number;
}

export class OwnHost implements NodeHost {
  readonly #parts: HostParts;
  readonly #skews = new Map<NodeId, Skew>();
  /** Nodes whose clock may still be as it was before they were started or went on. */
  readonly #unsettled = new Set<NodeId>();
  /** The file with the program that the nodes run; null where it comes with Ordeal. */
  #program: string | null = null;

  constructor(parts: HostParts) {
    this.#parts = parts;
  }

  async prepare(): Promise<void> {
    const { implementation, directory } = this.#parts.spec;
    if (implementation.kind !== 'program' || implementation.packed === undefined) return;
    this.#program = join(directory, 'storage', 'program.json');
    await mkdir(dirname(this.#program), { recursive: true });
    await writeFile(this.#program, await implementation.packed());
  }

  commandOf(id: NodeId): readonly string[] {
    const { runId, system, nodes, bugs, options, seed } = this.#parts.spec;
    const config: HostConfig = {
      run: runId,
      program: this.#program,
      ...{ system, id, nodes, bugs, options, seed },
      storage: this.#storageOf(id),
      transport: { kind: 'stdio' },
    };
    return [process.execPath, builtFile('node-host.mjs'), '--config', JSON.stringify(config)];
  }

  async readStored(node: NodeId, name: string): Promise<string | null> {
    const path = join(this.#storageOf(node), name);
    return existsSync(path) ? readFile(path, 'utf8') : null;
  }

  #storageOf(node: NodeId): string {
    return join(this.#parts.spec.directory, 'storage', node);
  }

  unsettle(node: NodeId): void {
    this.#unsettled.add(node);
  }

  async settle(node: NodeId): Promise<void> {
    await this.#tellClock(node);
    this.#unsettled.delete(node);
  }

  lineFor(_: unknown, line: string): string {
    return line;
  }

  latencyMs(): number {
    return 0;
  }

  maySend(node: NodeId, name: string): boolean {
    return name === node;
  }

  /** What a program prints by itself is in its log, and none of the network's business. */
  problemWith(): null {
    return null;
  }

  async setClock(node: NodeId, state: ClockState): Promise<void> {
    this.#skews.set(node, { ...state, since: this.#parts.clock.now() });
    await this.#tellClock(node);
  }

  /** A node that is down or paused is told once it answers: by then its clock has drifted on. */
  async #tellClock(node: NodeId): Promise<void> {
    const skew = this.#skews.get(node);
    if (skew === undefined || !(await this.#parts.isRunning(node))) return;
    const elapsedMs = (this.#parts.clock.now() - skew.since) / 1e6;
    const drifted = elapsedMs * (skew.ratePpm / RIGHT_CLOCK_PPM - 1);
    await this.#answerOf(node, {
      type: 'ordeal_set_clock',
      offset_ms: skew.offsetMs + drifted,
      rate_ppm: skew.ratePpm,
    });
  }

  async clockOffset(node: NodeId): Promise<ClockOffset | null> {
    if (this.#unsettled.has(node) || !(await this.#parts.isRunning(node))) return null;
    const before = hostWallMs();
    const asked = this.#parts.clock.now();
    const body = await this.#answerOf(node, { type: 'ordeal_ping' });
    const roundTripMs = (this.#parts.clock.now() - asked) / 1e6;
    if (body === null || typeof body['wall_ms'] !== 'number') return null;
    return {
      time: asked + (roundTripMs / 2) * 1e6,
      offsetMs: body['wall_ms'] - (before + roundTripMs / 2),
      // Half the round trip either way, and both wall clocks are read in whole milliseconds.
      uncertaintyMs: roundTripMs / 2 + 1,
    };
  }

  async metrics(node: NodeId): Promise<MetricValues | null> {
    if (!(await this.#parts.isRunning(node))) return null;
    const body = await this.#answerOf(node, { type: 'ordeal_metrics' });
    return (body?.['values'] ?? null) as MetricValues | null;
  }

  async #answerOf(node: NodeId, body: Body): Promise<Body | null> {
    const reply = await this.#parts.ask(node, body);
    return reply.kind === 'reply' ? reply.body : null;
  }
}
