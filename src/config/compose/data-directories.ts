// `disks.directories`: volumes for the data that a Compose file leaves in a container's own layer,
// where storage faults cannot reach it.

import { posix } from 'node:path';
import { sentenceList } from '../../base/text.ts';
import type { DraftFields } from '../draft-fields.ts';
import { contains } from './files/project-file.ts';
import { identify } from './recognize/identify.ts';
import { builtImageOf } from './recognize/service-files.ts';
import { viewOf } from './recognize/service-view.ts';
import type { ComposeService } from './types.ts';

/** These hold much besides a server's data. */
const SHARED = /^\/(etc|home|opt|run|tmp|usr|var(\/lib)?)?$/;
/** A path without variables or patterns. */
const PLAIN_PATH = /^[\w./-]+$/;
/** The target of a mount that is not meant for data: a file, or settings, logs and the like. */
const OTHER_MOUNT =
  /^\/(etc|run|var\/run)\/|[^/]\.\w+$|(\b|_)(conf(ig(db|s)?)?|logs?|certs?|ssl|tls|secrets?|scripts?|plugins?|backups?|initdb)(\b|_)/;

/** `./NAME` is in the container's working directory, which only the image may determine. */
export function isDataDirectory(path: string): boolean {
  const isRelative = path.startsWith('./') && !path.split('/').includes('..');
  return (isRelative || posix.isAbsolute(path)) && posix.resolve('/', path) !== '/';
}

/** The directories that no mount of the service covers, without duplicates. Relative ones stay so. */
export function unmounted(
  { process: { container } }: ComposeService,
  directories: readonly string[],
): readonly string[] {
  const targets = [
    ...(container?.mounts ?? []).map(({ target }) => target),
    ...Object.keys(container?.tmpfs ?? {}),
  ];
  const paths = [
    ...new Set(directories.filter(posix.isAbsolute).map((path) => posix.resolve(path))),
  ];
  const uncovered = paths.filter((path) =>
    [...targets, ...paths.filter((other) => other !== path)].every(
      (other) => !contains(other, path),
    ),
  );
  return [...uncovered, ...new Set(directories.filter((path) => !posix.isAbsolute(path)))];
}

export interface DirectoriesDraft {
  readonly fields: DraftFields;
  /** On the volumes that a server does not use. */
  readonly notes: readonly string[];
}

export function draftDirectories(nodes: readonly ComposeService[]): DirectoriesDraft {
  const uncovered = nodes
    .map((service) => ({ service, paths: uncoveredDirectories(service) }))
    .filter(({ paths }) => paths.length > 0);
  if (uncovered.length === 0) return { fields: [], notes: [] };
  const directories = uncovered.map(({ service, paths }) => [service.name, [...paths]]);
  const isRelative = uncovered.some(({ paths }) => !paths.every(posix.isAbsolute));
  const comment = `These data directories have no volume in the Compose file. Each gets one, for storage faults.${isRelative ? " ./ is the container's working directory." : ''}`;
  const unused = uncovered.flatMap((each) =>
    unusedMounts(each.service).map((target) => ({ ...each, target })),
  );
  const notes = [...new Set(unused.map(({ target }) => target))].map((target) => {
    const same = unused.filter((each) => each.target === target);
    const names = sentenceList(same.map(({ service }) => service.name));
    const paths = sentenceList([...new Set(same.flatMap((each) => each.paths))]);
    return `The volume at ${target} of ${names} is unused: the data is in ${paths}, and is lost when a container is recreated. The test uses disks.directories instead.`;
  });
  const values = { disks: { directories: Object.fromEntries(directories) } };
  return { fields: [{ comment, values }], notes };
}

interface DataDirectory {
  /** As the config lists it. */
  readonly listed: string;
  /** Absolute. If the Compose project states no working directory, this assumes the stock image's. */
  readonly path: string;
}

function knownDirectories(service: ComposeService): readonly DataDirectory[] {
  const { dataDirectories = [], workingDirectory = '/', kind } = identify(service) ?? {};
  const ofBuild = builtImageOf(service)?.workingDir;
  const stated = service.process.container?.workingDir ?? (ofBuild === '/' ? undefined : ofBuild);
  return (kind === 'tool' ? [] : dataDirectories)
    .filter((each) => PLAIN_PATH.test(each))
    .map((each) => {
      const path = posix.resolve(stated ?? workingDirectory, each);
      const relative = `./${posix.normalize(each).replace(/\/$/, '')}`;
      const isOpen = stated === undefined && !posix.isAbsolute(each) && isDataDirectory(relative);
      return { path, listed: isOpen ? relative : path };
    });
}

function uncoveredDirectories(service: ComposeService): readonly string[] {
  const known = knownDirectories(service);
  const paths = unmounted(
    service,
    known.map(({ path }) => path).filter((path) => !SHARED.test(path)),
  );
  // A mount such as /bitnami/etcd/data already holds the data of /bitnami/etcd.
  const hasInnerMount = (path: string): boolean =>
    dataMounts(service).some((target) => contains(path, target));
  return paths
    .filter((path) => !hasInnerMount(path))
    .flatMap((path) => known.find((each) => each.path === path)?.listed ?? []);
}

/** The mounts that seem to be meant for data, but that no data directory or setting refers to. */
function unusedMounts(service: ComposeService): readonly string[] {
  const known = knownDirectories(service);
  return dataMounts(service).filter(
    (target) =>
      !known.some(({ path }) => contains(target, path) || contains(path, target)) &&
      !viewOf(service).settings.includes(target),
  );
}

function dataMounts({ process: { container } }: ComposeService): readonly string[] {
  return (container?.mounts ?? [])
    .filter(({ target, isReadOnly }) => !isReadOnly && !OTHER_MOUNT.test(target))
    .map(({ target }) => target);
}
