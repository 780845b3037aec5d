// Reads the config files and scripts that a service mounts, or that its build copies.

import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { LIMITS } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import { type Image, readDockerfile } from '../../../runtime/sim/nodejs/recognize/dockerfile.ts';
import { contains } from '../files/project-file.ts';
import type { ComposeService } from '../types.ts';
import { withoutComments } from './comments.ts';

/** A commented sample config has about 110 kB. A larger file is data. */
const FILE_BYTES_MAX = 256 * 1024;
/** A directory with more entries holds data or source code. */
const ENTRIES_MAX = 100;
const SETTINGS_FILE =
  /\.(conf(ig)?|cnf|cfg|ini|ya?ml|toml|hcl|properties|json|js|sql|(ba)?sh|te?mpl(ate)?)$|\/[\w-]+$/;
/** An image reads the files in such a directory, although no command names them. */
const IMPLICIT_DIRECTORY = /(^|\/)(etc|conf(ig)?)(\/|$)|\.d$/;
/** An operator often runs these by hand, to form the cluster. */
const SETUP_SCRIPT = /\/(scripts?|init|setup)\/[^/]+\.(js|sql)$/;

interface ServiceFile {
  readonly target: string;
  /** The mounted directory that contains it; null if it is mounted alone. */
  readonly directory: string | null;
  readonly read: () => string | undefined;
}

/** Recognition is optional. A run reports a file that it needs and cannot read. */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

export function builtImageOf({
  process: {
    sources: [source],
  },
}: ComposeService): Image | undefined {
  return source?.kind === 'build' ? ifReadable(() => readDockerfile(source)) : undefined;
}

/**
 * By container path. Services often share a directory, so the files that `command` names come first.
 * `product` is the name of its image.
 */
export function filesOf(
  service: ComposeService,
  image: Image | undefined,
  command: string,
  product: string,
): Readonly<Record<string, string>> {
  const { container, files } = service.process;
  const all = new Map(
    [
      ...copiedFiles(service, image),
      ...(container?.mounts ?? []).flatMap(({ target, copyOf, path = copyOf }) =>
        path === undefined ? [] : filesAt(path, target, path, command),
      ),
      ...Object.entries(files).map(
        ([target, text]): ServiceFile => ({ target, directory: null, read: () => text }),
      ),
    ].flatMap((file) => (SETTINGS_FILE.test(file.target) ? [[file.target, file] as const] : [])),
  );
  const programs = [product, ...product.split('-'), posix.basename(command.split(' ', 1)[0] ?? '')];
  const found = new Map<ServiceFile, string>();
  const add = (file: ServiceFile): void => {
    if (found.has(file)) return;
    const text = withoutComments(file.read() ?? '', file.target, programs);
    found.set(file, text);
    addNamed(text);
  };
  const addNamed = (text: string): void => {
    const names = new Set(text.split(/[^\w.-]+/));
    for (const file of all.values()) {
      const name = posix.basename(file.target);
      if (name.includes('.') ? names.has(name) : text.includes(file.target)) add(file);
    }
  };
  addNamed(command);
  const chosenFrom = new Set([...found.keys()].map(({ directory }) => directory));
  for (const file of all.values()) {
    const { directory, target } = file;
    const isImplicit =
      directory === null || (IMPLICIT_DIRECTORY.test(directory) && !chosenFrom.has(directory));
    if ((isImplicit || SETUP_SCRIPT.test(target)) && posix.extname(target) !== '') add(file);
  }
  return Object.fromEntries([...found].map(([{ target }, text]) => [target, text]));
}

function copiedFiles(
  {
    process: {
      sources: [source],
    },
  }: ComposeService,
  image: Image | undefined,
): readonly ServiceFile[] {
  if (source?.kind !== 'build') return [];
  const { context = dirname(source.dockerfile) } = source;
  return (image?.steps ?? []).flatMap((step) => {
    if (step.kind !== 'copy' || step.stage !== undefined) return [];
    return step.patterns.flatMap((pattern) =>
      filesAt(join(context, pattern), step.target, context, '').map((file) =>
        file.directory === null && step.isInto
          ? { ...file, target: posix.join(step.target, basename(pattern)) }
          : file,
      ),
    );
  });
}

/** A file, or a directory's own files and those that `command` names. Links must stay within `root`. */
function filesAt(
  path: string,
  target: string,
  root: string,
  command: string,
): readonly ServiceFile[] {
  const reader = (file: string) => (): string | undefined =>
    ifReadable(() => {
      const stats = statSync(file);
      const isAllowed =
        stats.isFile() &&
        stats.size <= FILE_BYTES_MAX &&
        contains(realpathSync(root), realpathSync(file));
      return isAllowed ? readText(file, LIMITS.settings) : undefined;
    });
  const names = ifReadable(() => readdirSync(path));
  if (names === undefined) return [{ target, directory: null, read: reader(path) }];
  const named = command
    .split(/[^\w./-]+/)
    .flatMap((word) => (word.startsWith(`${target}/`) ? word.slice(target.length) : []));
  return [...(names.length > ENTRIES_MAX ? [] : names.sort()), ...named].map((name) => ({
    target: posix.join(target, name),
    directory: target,
    read: reader(join(path, name)),
  }));
}

/** The content of the secret or the file that is mounted at `target`. */
export function secretAt(
  { process: { container, files } }: ComposeService,
  target: string | undefined,
): string | undefined {
  const mount = container?.mounts.find((each) => each.target === target);
  const path = mount?.path ?? mount?.copyOf;
  const isFile = path !== undefined && statSync(path, { throwIfNoEntry: false })?.isFile();
  return (isFile ? readText(path, LIMITS.settings) : files[target ?? ''])?.trimEnd();
}
