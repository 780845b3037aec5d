// `disks.directories`: volumes for the data that a Compose file leaves in a container's own layer,
// where storage faults cannot reach it.

import { posix } from 'node:path';
import type { DraftFields } from '../draft-fields.ts';
import { identify } from './identify.ts';
import { contains } from './project-file.ts';
import type { ComposeService } from './types.ts';

/** These hold much besides a server's data. */
const SHARED = /^\/(etc|home|opt|run|tmp|usr|var(\/lib)?)?$/;
/** An absolute path without variables or patterns. */
const PLAIN_PATH = /^\/[\w./-]+$/;

/** The directories that no mount of the service covers, without duplicates. */
export function unmounted(
  { process: { container } }: ComposeService,
  directories: readonly string[],
): readonly string[] {
  const targets = [
    ...(container?.mounts ?? []).map(({ target }) => target),
    ...Object.keys(container?.tmpfs ?? {}),
  ];
  const paths = [...new Set(directories.map((path) => posix.resolve(path)))];
  return paths.filter((path) =>
    [...targets, ...paths.filter((other) => other !== path)].every(
      (other) => !contains(other, path),
    ),
  );
}

export function draftDirectories(nodes: readonly ComposeService[]): DraftFields {
  const entries = nodes.flatMap((service) => {
    const { dataDirectories = [], kind } = identify(service) ?? {};
    const known = kind === 'tool' ? [] : dataDirectories.filter((path) => PLAIN_PATH.test(path));
    // A mount such as /bitnami/etcd/data already holds the data of /bitnami/etcd.
    const inner = (service.process.container?.mounts ?? []).filter(
      ({ target, isReadOnly }) => !isReadOnly && !posix.basename(target).includes('.'),
    );
    const paths = unmounted(service, known).filter(
      (path) => !SHARED.test(path) && !inner.some(({ target }) => contains(path, target)),
    );
    return paths.length === 0 ? [] : [[service.name, [...paths]] as const];
  });
  if (entries.length === 0) return [];
  const comment =
    'These data directories have no volume in the Compose file. Each gets one, for storage faults.';
  return [{ comment, values: { disks: { directories: Object.fromEntries(entries) } } }];
}
