// Finds out which of this machine's paths the engine can mount. It is not enough that the engine has
// the same path: on another machine, that may be an old checkout of the same project.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { finished } from 'node:stream/promises';
import type Docker from 'dockerode';
import { messageOf } from '../../../base/errors.ts';
import { listMounts } from '../../disk/fuse/mounts.ts';
import { attach } from './attach.ts';
import { createDemultiplexer } from './demultiplex.ts';
import { call, type Engine } from './engine.ts';
import { type Labels, PART_LABEL } from './labels.ts';
import type { Resources } from './resources.ts';

export interface ProbeParts {
  readonly engine: Engine;
  readonly resources: Resources;
  /** The names of the probes' containers begin with it. */
  readonly name: string;
  readonly labels: Labels;
  /** An image with Node.js. */
  readonly imageId: string;
}

/** What one machine sees. */
export interface FileView {
  /** Identifies the running kernel; empty outside Linux. */
  readonly boot: string;
  /** Null for a path that does not exist. */
  readonly files: readonly ({ readonly inode: string; readonly changed: string } | null)[];
}

const BOOT_PATH = '/proc/sys/kernel/random/boot_id';
/** Prints a `FileView` of its arguments, as `localView` does here. */
const VIEW_PROGRAM = `
const files = process.argv.slice(1)
  .map((path) => fs.statSync(path, { bigint: true, throwIfNoEntry: false }))
  .map((stats) => stats && { inode: stats.dev + ':' + stats.ino, changed: String(stats.ctimeMs) });
console.log(JSON.stringify({ boot: fs.readFileSync('${BOOT_PATH}', 'utf8'), files }));`;

/** The paths at which the engine sees this machine's files. */
export async function findSharedPaths(
  parts: ProbeParts,
  paths: readonly string[],
): Promise<readonly string[]> {
  if (paths.length === 0) return [];
  // A dev container may have its own mount inside a shared folder, such as node_modules.
  const mountPoints = existsSync('/proc/self/mountinfo') ? listMounts('self') : [];
  const probes = paths.flatMap((path, index) =>
    [path, ...mountPoints.map((one) => one.path).filter((one) => one.startsWith(`${path}/`))].map(
      (here) => ({ path, here, there: `/shared/${index}${here.slice(path.length)}` }),
    ),
  );
  try {
    const spec = probeSpec(
      parts,
      paths,
      probes.map(({ there }) => there),
    );
    const theirs = await engineView(parts, `${parts.name}-probe-${paths.length}`, spec);
    const ours = localView(probes.map(({ here }) => here));
    const same = compareViews(ours, theirs, parts.engine.address.startsWith('unix://'));
    return paths.filter((path) => probes.every((one, index) => one.path !== path || same[index]));
  } catch (error) {
    // The engine names the first path that it lacks. In any other case, copying is safe.
    const others = paths.filter((path) => !messageOf(error).includes(path));
    return others.length < paths.length ? await findSharedPaths(parts, others) : [];
  }
}

/**
 * Whether each file is the same one in both views. A virtual machine behind a local socket numbers
 * shared files itself, but shows their change time, which no copy can keep.
 */
export function compareViews(ours: FileView, theirs: FileView, isLocal: boolean): boolean[] {
  return ours.files.map((our, index) => {
    const their = theirs.files[index];
    if (!our || !their) return false;
    if (ours.boot === theirs.boot) return our.inode === their.inode;
    return isLocal && our.changed === their.changed;
  });
}

function localView(paths: readonly string[]): FileView {
  const files = paths
    .map((path) => statSync(path, { bigint: true, throwIfNoEntry: false }) ?? null)
    .map((stats) => stats && { inode: `${stats.dev}:${stats.ino}`, changed: `${stats.ctimeMs}` });
  return { boot: existsSync(BOOT_PATH) ? readFileSync(BOOT_PATH, 'utf8') : '', files };
}

async function engineView(
  { engine, resources }: ProbeParts,
  name: string,
  spec: Docker.ContainerCreateOptions,
): Promise<FileView> {
  const what = 'checking which files the engine sees';
  const container = await call(
    what,
    resources.make('container', name, () => engine.docker.createContainer({ ...spec, name })),
  );
  const stream = await call(what, attach(container, { stdin: false }));
  let output = '';
  stream.on(
    'data',
    createDemultiplexer((kind, content) => {
      if (kind === 'stdout') output += content.toString();
    }),
  );
  const done = Promise.all([
    finished(stream, { writable: false }),
    resources.track(() => container.start()),
  ]);
  await call(what, done).finally(() => stream.destroy());
  return JSON.parse(output) as FileView;
}

function probeSpec(
  { imageId, labels }: ProbeParts,
  sources: readonly string[],
  probed: readonly string[],
): Docker.ContainerCreateOptions {
  return {
    Image: imageId,
    Cmd: ['node', '-e', VIEW_PROGRAM, ...probed],
    Labels: { ...labels, [PART_LABEL]: 'copy' },
    NetworkDisabled: true,
    HostConfig: {
      CapDrop: ['ALL'],
      LogConfig: { Type: 'none', Config: {} },
      Mounts: sources.map((Source, index) => ({
        Type: 'bind',
        Source,
        Target: `/shared/${index}`,
        ReadOnly: true,
      })),
    },
  };
}
