// What is installed on a simulated machine: the description of its processes, and their launchers.

import { assert } from '../../../base/errors.ts';
import type { JsonObject } from '../../../base/json.ts';
import { shortHash } from '../../../base/short-hash.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Launch } from '../../abilities/launches.ts';
import type { DeployedNode, Deployment } from '../../deployment/deployment.ts';
import { possibleLaunches } from '../../deployment/launch-table.ts';
import { fingerprintOf } from '../../deployment/server-versions.ts';
import type { ServerProcess } from '../../implementation.ts';
import type { ClusterSpec } from '../../types.ts';
import { nodeCommandOf } from '../nodejs/recognize.ts';
import type { Launcher, ProcessDriver } from './types.ts';

export interface InstallationParts {
  readonly spec: ClusterSpec;
  readonly deployment: Deployment;
  readonly drivers: readonly ProcessDriver[];
  host(node: NodeId): string;
}

export class Installation {
  readonly id: NodeId;
  /** The node's first start. */
  readonly first: DeployedNode;
  /** Versions and hashes, keyed by `node`, `node/sidecar` or `node@version`. */
  readonly identities: Record<string, JsonObject> = {};
  readonly #parts: InstallationParts;
  readonly #versions: ReadonlyMap<string | undefined, DeployedNode>;
  readonly #fingerprints = new Map<string | undefined, string>();
  readonly #launchers = new Map<string, Launcher>();

  constructor(id: NodeId, parts: InstallationParts) {
    this.id = id;
    this.#parts = parts;
    this.#versions = new Map(
      possibleLaunches(parts.spec, id).map((launch) => [launch.version, this.describe(launch, 1)]),
    );
    this.first = [...this.#versions.values()][0] as DeployedNode;
  }

  describe(launch: Launch, life: number): DeployedNode {
    return this.#parts.deployment.describe(this.id, this.#parts, launch, life);
  }

  /** The processes, in any version, that no driver can run. */
  unsupported(): readonly ServerProcess[] {
    return [...this.#versions.values()]
      .flatMap(({ processes }) => processes)
      .filter((process) => !this.#parts.drivers.some((driver) => driver.matches(process)));
  }

  async open(): Promise<void> {
    for (const [version, node] of this.#versions) {
      const digests: string[] = [];
      for (const process of node.processes) {
        const key = this.#keyOf(process);
        const launcher =
          this.#launchers.get(key) ?? (await this.#driverOf(process).open(process, this.id));
        this.#launchers.set(key, launcher);
        const identity = launcher.identify(process);
        const sidecar = process === node.processes[0] ? '' : `/${process.name}`;
        this.identities[`${this.id}${sidecar}${node === this.first ? '' : `@${version}`}`] =
          identity;
        digests.push(shortHash(JSON.stringify(identity)));
      }
      this.#fingerprints.set(version, fingerprintOf(digests, node));
    }
  }

  fingerprint({ version }: Launch): string | undefined {
    return this.#fingerprints.get(version);
  }

  launcherOf(process: ServerProcess): Launcher {
    const launcher = this.#launchers.get(this.#keyOf(process));
    assert(launcher !== undefined, `${this.id} had the process ${process.name} at its first start`);
    return launcher;
  }

  volumesOf(node: DeployedNode, process: ServerProcess): readonly string[] {
    if (!this.#driverOf(process).usesFiles) return [];
    return [...new Set([...node.directories, ...(nodeCommandOf(process)?.volumes ?? [])])];
  }

  async close(): Promise<void> {
    await Promise.all([...this.#launchers.values()].map((launcher) => launcher.close()));
  }

  #driverOf(process: ServerProcess): ProcessDriver {
    const driver = this.#parts.drivers.find((each) => each.matches(process));
    assert(driver !== undefined, `${process.name} of ${this.id} can be simulated`);
    return driver;
  }

  #keyOf(process: ServerProcess): string {
    return `${this.#parts.drivers.indexOf(this.#driverOf(process))} ${process.name}`;
  }
}
