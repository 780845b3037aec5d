// The host that comes with Ordeal: it gives a node program its world, and can skew its clock.

import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { builtFile } from '../../base/built-files.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import type { HostConfig } from '../../node/host.ts';
import type { Body, Message, MetricValues, NodeId } from '../../node/types.ts';
import type { Clocks } from '../abilities/clocks.ts';
import type { Launch } from '../abilities/launches.ts';
import type { Observation } from '../abilities/observation.ts';
import { initialNodes } from '../deployment/launch-table.ts';
import { HostClocks } from './abilities/host-clocks.ts';
import type { HostParts, NodeHost } from './node-host.ts';

export class OwnHost implements NodeHost {
  readonly clocks: Clocks;
  readonly observation: Pick<Observation, 'metrics' | 'readStored'> = {
    metrics: (node) => this.#metrics(node),
    readStored: (node, name) => this.#readStored(node, name),
  };
  readonly #parts: HostParts;
  readonly #clocks: HostClocks;
  /** The file with the program that the nodes run; null where it comes with Ordeal. */
  #program: string | null = null;

  constructor(parts: HostParts) {
    this.#parts = parts;
    this.#clocks = new HostClocks(parts);
    this.clocks = this.#clocks.ability;
  }

  async prepare(): Promise<void> {
    const { implementation, directory } = this.#parts.spec;
    if (implementation.kind !== 'program' || implementation.packed === undefined) return;
    this.#program = join(directory, 'storage', 'program.json');
    await mkdir(dirname(this.#program), { recursive: true });
    await writeFile(this.#program, await implementation.packed());
  }

  commandOf(id: NodeId, launch: Launch): readonly string[] {
    const { runId, system, bugs, options, seed } = this.#parts.spec;
    const config: HostConfig = {
      run: runId,
      program: this.#program,
      system,
      id,
      nodes: initialNodes(this.#parts.spec),
      ...launch,
      bugs,
      options,
      seed,
      storage: this.#storageOf(id),
      transport: { kind: 'stdio' },
    };
    return [process.execPath, builtFile('node-host.mjs'), '--config', JSON.stringify(config)];
  }

  async #readStored(node: NodeId, name: string): Promise<string | null> {
    const path = join(this.#storageOf(node), name);
    return existsSync(path) ? readText(path, LIMITS.program) : null;
  }

  #storageOf(node: NodeId): string {
    return join(this.#parts.spec.directory, 'storage', node);
  }

  unsettle(node: NodeId): void {
    this.#clocks.unsettle(node);
  }

  settle(node: NodeId): Promise<void> {
    return this.#clocks.settle(node);
  }

  lineFor(_: unknown, line: string): string {
    return line;
  }

  replyIn({ body }: Message): Body {
    return body;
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

  async #metrics(node: NodeId): Promise<MetricValues | null> {
    if (!(await this.#parts.isRunning(node))) return null;
    const reply = await this.#parts.ask(node, { type: 'ordeal_metrics' });
    if (reply.kind !== 'reply') return null;
    return (reply.body['values'] ?? null) as MetricValues | null;
  }
}
