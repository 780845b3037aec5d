// Images of Debian 12 packages. One script downloads and unpacks them, on this machine if it runs
// Debian 12 and otherwise in a container, so the image has the same files either way. Nothing is
// installed on this machine, and no script of a package runs.

import { spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InputError, messageOf } from '../../../base/errors.ts';
import { shortHash } from '../../../base/short-hash.ts';
import { sanitize } from '../../../base/text.ts';
import type { ServerSource } from '../../implementation.ts';
import { call, type Engine } from '../engine/engine.ts';
import { IMAGE_DEADLINE_MS } from '../engine/engine-progress.ts';
import { imageChanges } from '../engine/labels.ts';
import { afterBuildScript } from './build-script.ts';
import { findImage } from './find-image.ts';
import { hostAptRelease } from './host-apt.ts';
import { importImage } from './import-image.ts';
import { pullImage } from './pull-image.ts';
import { makeSharedImage } from './shared-image.ts';

export type DebianSource = Extract<ServerSource, { readonly kind: 'debian' }>;

/** Changes with everything that an image holds beside the packages. */
const LAYOUT = 3;

/** The release that has the versions which the suites' findings are about. */
const RELEASE = 'debian 12';
/** Supplies only apt and its sources: none of its files end up in the image. */
const APT_IMAGE = 'debian:12.11-slim';
/** Names another image with apt, for a mirror or another release. */
const APT_IMAGE_VARIABLE = 'ORDEAL_DEBIAN_IMAGE';
const BUILD_DIRECTORY = '/ordeal-build';

/** Whom it runs as: servers that refuse to be root are content, and so are the others. */
const NOBODY = 65534;

/** Start scripts use these, but no package depends on them, because every Debian has them. */
const TOOLS = 'dash bash coreutils findutils grep hostname mawk sed';

/**
 * Unpacks the packages that its arguments name into `root`, with all dependencies and without
 * manuals. `/bin` and similar directories are links, as on an installed Debian.
 */
const UNPACK = `set -eu
export LC_ALL=C
apt-get --simulate --no-install-recommends --option Dir::State::status=/dev/null \\
  install ${TOOLS} "$@" > plan
apt-get download $(awk '$1 == "Inst" { print $2 }' plan)
mkdir -p root/usr/bin root/usr/sbin root/usr/lib root/usr/lib64 root/etc root/tmp root/run
for name in bin sbin lib lib64; do ln -s usr/$name root/$name; done
for package in *.deb; do
  dpkg-deb --fsys-tarfile "$package" | tar --extract --keep-directory-symlink --directory root \\
    --no-same-owner \\
    --exclude './usr/share/doc/*' --exclude './usr/share/man/*' --exclude './usr/share/locale/*'
  rm "$package"
done
[ -e root/usr/bin/sh ] || ln -s dash root/usr/bin/sh
[ -e root/usr/bin/awk ] || ln -s mawk root/usr/bin/awk
chmod 1777 root/tmp root/run
echo 'root:x:0:0:root:/:/bin/sh
nobody:x:${NOBODY}:${NOBODY}:nobody:/tmp:/bin/sh' > root/etc/passwd
echo 'root:x:0:
nogroup:x:${NOBODY}:' > root/etc/group
`;

const UNPACK_IN_CONTAINER = `set -e
mkdir ${BUILD_DIRECTORY}
cd ${BUILD_DIRECTORY}
apt-get update --option APT::Update::Error-Mode=any
${UNPACK}`;

interface Build {
  readonly engine: Engine;
  readonly source: DebianSource;
  readonly progress: (text: string) => void;
}

/** Changes with the packages and their origin (a release or an image), not with their versions. */
export function debianImageName({ packages, program }: DebianSource, origin = RELEASE): string {
  return `ordeal-debian:${shortHash(JSON.stringify([LAYOUT, packages, program, origin]))}`;
}

/**
 * Finds or builds the image, and resolves to its name. Rejects with an `InputError` if the packages
 * cannot be downloaded.
 */
export async function ensureDebianImage(
  build: Build,
  findRelease = hostAptRelease,
): Promise<string> {
  const { engine, source, progress } = build;
  const custom = process.env[APT_IMAGE_VARIABLE] || undefined;
  const name = debianImageName(source, custom);
  if ((await findImage(engine, name)) !== null) return name;
  const release = custom === undefined ? await findRelease(engine.architecture) : null;
  const buildAs = (tag: string, make: () => Promise<string>): Promise<string> =>
    makeSharedImage(engine, tag, make).then(() => tag);
  if (release === RELEASE) return await buildAs(name, () => buildOnHost(build));
  try {
    return await buildAs(name, () => buildInContainer(build, custom ?? APT_IMAGE));
  } catch (error) {
    if (release === null || !(error instanceof InputError)) throw error;
    progress(`${error.message}; using the packages of ${release}, whose versions may differ`);
    // Under another name, so that the next run tries Debian 12 again.
    const other = debianImageName(source, release);
    if ((await findImage(engine, other)) !== null) return other;
    return await buildAs(other, () => buildOnHost(build));
  }
}

async function buildOnHost(build: Build): Promise<string> {
  const { packages } = build.source;
  const cwd = await mkdtemp(join(tmpdir(), 'ordeal-debian-'));
  try {
    build.progress(`downloading ${packages.join(' ')} with dependencies (once)`);
    const words = ['-c', UNPACK, 'sh', ...packages];
    const { execa } = await import('execa');
    await execa('sh', words, { cwd, stdout: 'ignore' }).catch((cause) => {
      throw new InputError({
        message: reasonIn(cause.stderr || messageOf(cause)),
        hint: 'run apt-get update to fetch the package list, or use --image to select an existing image',
        cause,
      });
    });
    const archive = spawn(
      'tar',
      ['--create', '--directory', join(cwd, 'root'), '--owner=0', '--group=0', '.'],
      { stdio: ['ignore', 'pipe', 'ignore'] },
    );
    return await importRoot(build, archive.stdout);
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

async function buildInContainer(build: Build, image: string): Promise<string> {
  const { engine, source, progress } = build;
  const hint = `set ${APT_IMAGE_VARIABLE} to a Debian image that can download ${source.packages.join(' ')}, or use --image to select an existing image`;
  // A local image of another architecture would download packages for that one.
  if ((await findImage(engine, image))?.Architecture !== engine.architecture) {
    progress(`pulling the image ${image} (once)`);
    await pullImage(engine, image).catch((cause: unknown) => {
      const message = `the image ${image} cannot be pulled: ${messageOf(cause)}`;
      throw new InputError({ message, hint, cause });
    });
  }
  const what = `downloading ${source.packages.join(' ')} with dependencies in ${image}`;
  progress(`${what} (once)`);
  const failure = (stderr: string): Error =>
    new InputError({ message: `${image}: ${reasonIn(stderr)}`, hint });
  const step = { what, image, script: UNPACK_IN_CONTAINER, args: source.packages, failure };
  return await afterBuildScript(engine, step, async (container) => {
    const archive = await call(what, container.getArchive({ path: `${BUILD_DIRECTORY}/root/.` }));
    return await importRoot(build, archive);
  });
}

async function importRoot(
  { engine, source, progress }: Build,
  archive: NodeJS.ReadableStream,
): Promise<string> {
  progress('building an image from the packages (once)');
  const changes = [`ENTRYPOINT ["${source.program}"]`, `USER ${NOBODY}`, ...imageChanges()];
  return await call(
    'importing the image',
    importImage(engine, archive, changes),
    IMAGE_DEADLINE_MS,
  );
}

/** The first error of apt, or else the last line. */
function reasonIn(stderr: string): string {
  const error = /^E: (.*)$/m.exec(stderr)?.[1];
  return sanitize(error ? `apt-get: ${error}` : (stderr.trim().split('\n').at(-1) ?? ''));
}
