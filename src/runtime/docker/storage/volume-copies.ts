// Copies a run's volumes into a snapshot, and from there into later runs. A snapshot is one volume
// with a directory for each original. A container does the copying, so no file leaves the engine.

import type Docker from 'dockerode';
import { HarnessError } from '../../../base/errors.ts';
import { clip, sanitize } from '../../../base/text.ts';
import type { VolumeSnapshot } from '../../abilities/snapshots.ts';
import { createContainer } from '../containers/create-container.ts';
import { runToExit } from '../containers/run-to-exit.ts';
import { call, type Engine } from '../engine/engine.ts';
import { type Labels, PART_LABEL, runLabels } from '../engine/labels.ts';
import { Resources } from '../engine/resources.ts';
import type { RunName } from '../network/network.ts';

export interface CopyParts {
  readonly engine: Engine;
  /** Those of the run. */
  readonly resources: Resources;
  readonly imageId: string;
  readonly run: RunName;
}

export interface SavedVolumes extends Omit<VolumeSnapshot, 'completedJobs'> {
  /** The engine's names of the originals that contain a file. */
  readonly used: readonly string[];
  /** Whether a file other than a log contains one of the addresses, as text. */
  readonly hasAddress: boolean;
}

const VOLUMES = '/volumes';
const SNAPSHOT = '/snapshot';
const COPY_DEADLINE_MS = 15 * 60_000;

/** Takes the addresses as arguments. */
const SAVE_PROGRAM = `
child_process.execFileSync('cp', ['-a', '${VOLUMES}/.', '${SNAPSHOT}']);
const addresses = process.argv.slice(1);
const buffer = Buffer.alloc(2 ** 20);
const filesIn = (directory) => fs.readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
  const file = directory + '/' + entry.name;
  return entry.isDirectory() ? filesIn(file) : entry.isFile() ? [file] : [];
});
function hasAddress(file) {
  // Numbered logs are the write-ahead logs of databases.
  if (/[a-z][._]log$/i.test(file)) return false;
  const descriptor = fs.openSync(file);
  for (let at = 0, length = buffer.length; length === buffer.length; at += length - 16) {
    length = fs.readSync(descriptor, buffer, 0, buffer.length, at);
    if (addresses.some((address) => buffer.subarray(0, length).includes(address))) return true;
  }
  fs.closeSync(descriptor);
  return false;
}
const files = fs.readdirSync('${VOLUMES}').map((_, index) => filesIn('${VOLUMES}/' + index));
const counts = files.map(({ length }) => length);
console.log(JSON.stringify({ counts, hasAddress: files.flat().some(hasAddress) }));`;

/** `names` are the engine's names of volumes that no service is using. */
export async function saveVolumes(
  parts: CopyParts,
  names: readonly string[],
  addresses: readonly string[],
): Promise<SavedVolumes> {
  const { engine, run } = parts;
  const name = `${run.name}.snapshot`;
  const volumes = names.map((volume) => volume.slice(run.name.length));
  // It has its own label and resources, because it outlives the run.
  const Labels = runLabels(`${run.id}.snapshot`, run.cell);
  const resources = new Resources(engine);
  const remove = async (): Promise<void> => {
    const left = await resources.remove();
    if (left.length === 0) return;
    throw new HarnessError({
      message: `could not remove ${left.join('; ')}`,
      hint: 'run `ordeal clean` to remove leftover resources',
    });
  };
  const what = 'saving the volumes';
  try {
    const create = (): Promise<unknown> => engine.docker.createVolume({ Name: name, Labels });
    await call(what, resources.make('volume', name, create));
    const command = ['node', '-e', SAVE_PROGRAM, ...addresses];
    const output = await copy(parts, what, { name, volumes }, command);
    const { counts, hasAddress } = JSON.parse(output) as { counts: number[]; hasAddress: boolean };
    const used = names.filter((_, index) => counts[index] !== 0);
    return { name, volumes, remove, used, hasAddress };
  } catch (error) {
    await resources.remove();
    throw error;
  }
}

/** Creates the run's volumes. It must finish before the container of a service is created. */
export async function restoreVolumes(parts: CopyParts, snapshot: VolumeSnapshot): Promise<void> {
  const sources = snapshot.volumes.map((_, index) => `${SNAPSHOT}/${index}`);
  const what = 'restoring the volumes';
  // The engine would replace a missing volume with an empty one.
  await call(what, parts.engine.docker.getVolume(snapshot.name).inspect());
  await copy(parts, what, snapshot, ['cp', '-a', ...sources, VOLUMES]);
}

/** Runs a command that sees the snapshot and the run's volumes. Returns its output. */
async function copy(
  { engine, resources, imageId, run }: CopyParts,
  what: string,
  snapshot: Pick<VolumeSnapshot, 'name' | 'volumes'>,
  command: readonly string[],
): Promise<string> {
  const name = `${run.name}.volumes`;
  const labels = runLabels(run.id, run.cell);
  const mounts = snapshot.volumes.map((volume, index) =>
    mountOf(`${run.name}${volume}`, `${VOLUMES}/${index}`, labels),
  );
  for (const { Source } of mounts) resources.note('volume', Source);
  const create = (): Promise<Docker.Container> =>
    createContainer(engine, {
      name,
      Image: imageId,
      Cmd: [...command],
      Labels: { ...labels, [PART_LABEL]: 'copy' },
      NetworkDisabled: true,
      HostConfig: {
        CapDrop: ['ALL'],
        CapAdd: ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'SETFCAP'],
        SecurityOpt: ['no-new-privileges'],
        LogConfig: { Type: 'none', Config: {} },
        Mounts: [...mounts, mountOf(snapshot.name, SNAPSHOT, labels)],
      },
    });
  const container = await call(what, resources.make('container', name, create));
  const { code, stdout, stderr } = await runToExit(container, what, COPY_DEADLINE_MS).finally(() =>
    call(what, container.remove({ force: true })),
  );
  if (code === 0) return stdout;
  throw new HarnessError({
    message: `${what} failed: ${clip(sanitize(stderr.trim()), 300) || `exit code ${code}`}`,
    hint: '`ordeal doctor` checks the engine and its disk space',
  });
}

function mountOf(Source: string, Target: string, Labels: Labels): Docker.MountSettings {
  const VolumeOptions = { NoCopy: true, Labels, DriverConfig: { Name: 'local', Options: {} } };
  return { Type: 'volume', Source, Target, VolumeOptions };
}
