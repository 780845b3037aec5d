// `ordeal images`: finds or builds the images of databases, or builds the image of the agent in pods.

import { AGENT_IMAGE } from '../../base/agent-image.ts';
import { hostMonotonicMs } from '../../base/clock.ts';
import { formatElapsed } from '../../base/duration.ts';
import { CapabilityError, UsageError } from '../../base/errors.ts';
import { systemNamed } from '../../registry/named.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryFor } from '../../registry/open.ts';
import { type Line, span } from '../../report/line.ts';
import { type Engine, findEngine } from '../../runtime/docker/engine/engine.ts';
import { buildAgentImage } from '../../runtime/docker/images/agent-image.ts';
import { imagesAhead } from '../../runtime/docker/images/images-ahead.ts';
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
  const hint = 'for example: ordeal images build etcd, or ordeal images agent';
  if (action !== 'build' && action !== 'agent')
    throw new UsageError({ message: `images: unknown action '${action}'`, hint });
  const isAgent = action === 'agent';
  if (isAgent === names.length > 0) {
    const message = `images ${action}: expected ${isAgent ? 'no' : 'the name of a'} system`;
    throw new UsageError({ message, hint });
  }
  const registry = await registryFor(names, config);
  const systems = names.map((name) => systemNamed(name, registry));
  const search = await findEngine();
  if (!search.found) {
    const hint = 'run ordeal doctor to see what is missing';
    throw new CapabilityError({ message: search.reason, hint });
  }
  const progress = (text: string) => output.progress([span('dim', 'note  '), ` ${text}`]);
  const images: ImageRow[] = isAgent ? [await agentRow(search.engine, progress)] : [];
  for (const system of systems) images.push(...(await imagesOf(system, search.engine, progress)));
  if (json) output.json({ exitCode: exitCodes.valid, images });
  else output.result([...images.map(rowLine), ...(isAgent ? loadLines() : [])]);
  return exitCodes.valid;
}

async function agentRow(engine: Engine, progress: (text: string) => void): Promise<ImageRow> {
  const began = hostMonotonicMs();
  const bytes = await buildAgentImage(engine, progress);
  const tookMs = Math.round(hostMonotonicMs() - began);
  return { system: 'agent', name: AGENT_IMAGE, bytes, tookMs };
}

function loadLines(): readonly Line[] {
  const pushed = `REGISTRY/${AGENT_IMAGE}`;
  const ways = {
    kind: `kind load docker-image ${AGENT_IMAGE} --name CLUSTER`,
    k3s: `docker save ${AGENT_IMAGE} | sudo k3s ctr images import -`,
    registry: `docker tag ${AGENT_IMAGE} ${pushed} && docker push ${pushed}`,
  };
  return [
    [],
    ['Load it into your cluster, whose machines must have the architecture of this Docker engine:'],
    ...Object.entries(ways).map(([way, line]) => [`  ${way.padEnd(10)}`, span('command', line)]),
    [],
    [`With a registry, also set agentImage: ${pushed} in the config.`],
  ];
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
