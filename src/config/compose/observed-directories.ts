// Derives entries of `disks.directories` from the files that nodes wrote outside their volumes.

import { posix } from 'node:path';
import type { NodeFiles } from '../../runtime/types.ts';
import { unmounted } from './data-directories.ts';
import { contains } from './files/project-file.ts';
import { builtImageOf } from './recognize/service-files.ts';
import { instancesOf } from './recognize/service-names.ts';
import type { ComposeService } from './types.ts';

/** These hold programs, or the files of several servers. */
const GENERAL =
  /^\/(app|etc|mnt|opt|root|srv|tmp|home(\/[^/]+)?|usr(\/(local|share|src(\/app)?))?|var(\/(lib|local|opt|tmp|www))?)$/;

/**
 * By service. A fault targets only some nodes, so a service for which `isCopy` holds gets the
 * directories of an observed one, with its own name in them.
 */
export function observedDirectories(
  services: readonly ComposeService[],
  files: readonly NodeFiles[],
  isCopy: (observed: ComposeService, other: ComposeService) => boolean,
): ReadonlyMap<string, readonly string[]> {
  const observed = (service: ComposeService): readonly string[] =>
    files
      .filter(({ node }) => instancesOf(service).includes(node))
      .flatMap(({ paths }) => paths.flatMap((path) => directoryOf(service, path) ?? []));
  const inferred = (service: ComposeService): readonly string[] => {
    const model = services.find((each) => observed(each).length > 0 && isCopy(each, service));
    return model ? observed(model).map((path) => renamed(path, model.name, service.name)) : [];
  };
  const entries = services.map((service) => {
    const own = observed(service);
    return [service.name, unmounted(service, own.length > 0 ? own : inferred(service))] as const;
  });
  return new Map(entries.filter(([, paths]) => paths.length > 0));
}

/**
 * The outermost directory that belongs to the server alone, because a server may rename the inner
 * ones, which fails for a mount point. Otherwise the file's own directory. Undefined for a file that
 * no volume can cover: one in the root directory, or one that is mounted by itself.
 */
function directoryOf(service: ComposeService, file: string): string | undefined {
  const { mounts = [], workingDir = builtImageOf(service)?.workingDir } =
    service.process.container ?? {};
  if (mounts.some(({ target }) => target === file)) return undefined;
  const names = posix.dirname(file).split('/').filter(Boolean);
  const ancestors = names.map((_, index) => `/${names.slice(0, index + 1).join('/')}`);
  const used = [workingDir ?? '/', ...mounts.map(({ target }) => target)];
  const isOwn = (path: string): boolean =>
    !GENERAL.test(path) && !used.some((each) => contains(path, each));
  return ancestors.find(isOwn) ?? ancestors.at(-1);
}

/** `/a.etcd` becomes `/b.etcd`, but `/data` does not change. */
function renamed(path: string, from: string, to: string): string {
  const escaped = from.replaceAll('.', '\\.');
  return path.replace(new RegExp(`(?<![a-z\\d])${escaped}(?![a-z\\d])`, 'gi'), to);
}
