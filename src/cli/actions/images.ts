// What `ordeal images build` does: finds or makes the images of databases.

import { hostMonotonicMs } from '../../base/clock.ts';
import { formatElapsed } from '../../base/duration.ts';
import { CapabilityError, UsageError } from '../../base/errors.ts';
import { systemNamed } from '../../registry/named.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryFor } from '../../registry/open.ts';
import { type Line, span } from '../../report/line.ts';
import { type Engine, findEngine } from '../../runtime/docker/engine.ts';
import { imagesAhead } from '../../runtime/docker/images-ahead.ts';
import type { System } from '../../system/system.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';

interface ImagesOptions {
  readonly config: string | null;
  readonly json: boolean;
}

interface ImageRow {
  readonly system: string;
  readonly name: string;
  readonly bytes: number;
  /** Until all images of the system were there. */
  readonly tookMs: number;
}

export async function run(
  { output }: CommandContext,
  [action, ...names]: readonly string[],
  { config, json }: ImagesOptions,
): Promise<ExitCode> {
  if (action !== 'build') {
    const hint = 'for example: ordeal images build etcd';
    throw new UsageError({ message: `images: unknown action '${action}'`, hint });
  }
  const registry = await registryFor(names, config);
  const systems = names.map((name) => systemNamed(name, registry));
  const search = await findEngine();
  if (!search.found) {
    const hint = 'run ordeal doctor to see what is missing';
    throw new CapabilityError({ message: search.reason, hint });
  }
  const progress = (text: string) => output.progress([span('dim', 'note  '), ` ${text}`]);
  const images: ImageRow[] = [];
  for (const system of systems) images.push(...(await imagesOf(system, search.engine, progress)));
  if (json) output.json({ exitCode: exitCodes.valid, images });
  else output.result(images.map(rowLine));
  return exitCodes.valid;
}

async function imagesOf(
  described: System,
  engine: Engine,
  progress: (text: string) => void,
): Promise<readonly ImageRow[]> {
  const began = hostMonotonicMs();
  const system = described.name;
  const images = await imagesAhead(nodeKindOf(described), engine, progress);
  if (images === null) {
    throw new UsageError({
      message: `${system} is built into Ordeal and needs no separate image`,
      hint: 'this command is for database suites; see ordeal list systems',
    });
  }
  const tookMs = Math.round(hostMonotonicMs() - began);
  return images.map(({ name, bytes }) => ({ system, name, bytes, tookMs }));
}

function rowLine({ name, bytes, system, tookMs }: ImageRow): Line {
  const megabytes = `${Math.round(bytes / 1e6)} MB`;
  return [`${system}  ${name}`, span('dim', `  ${megabytes}, ${formatElapsed(tookMs)}`)];
}
