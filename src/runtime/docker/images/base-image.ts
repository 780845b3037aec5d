// The image below the node image: Node.js and the fault tools. On Linux it is made of this
// machine's own files, with no registry involved; elsewhere (or for an engine of another
// architecture) from an official Node.js image.

import { HarnessError, messageOf } from '../../../base/errors.ts';
import { shortHash } from '../../../base/short-hash.ts';
import { sanitize } from '../../../base/text.ts';
import { call, type Engine } from '../engine/engine.ts';
import { imageChanges } from '../engine/labels.ts';
import { packTar } from '../engine/tar.ts';
import { afterBuildScript } from './build-script.ts';
import { commitImage } from './commit-image.ts';
import { findImage } from './find-image.ts';
import {
  describeHostFiles,
  FAKETIME_PATH,
  findHostFiles,
  type HostFiles,
  listImageEntries,
  TOOL_DIRECTORY,
} from './host-files.ts';
import { importImage } from './import-image.ts';
import { pullImage } from './pull-image.ts';
import { makeSharedImage } from './shared-image.ts';

/** A base image that exists or can be made. */
export interface BaseImage {
  /** `repository:tag`; the tag changes with the content. */
  readonly tag: string;
  /** The packages of network tools that the image lacks, because this machine does. */
  readonly missingPackages: readonly string[];
  /**
   * Makes it without a tag; resolves to its id. Rejects with a `HarnessError` that ends with the
   * build's last output.
   */
  build(progress: (text: string) => void): Promise<string>;
}

/** Changes with everything that the image holds beside the files' own content. */
const LAYOUT = 4;
const SEARCH_PATH = `${TOOL_DIRECTORY}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`;
const BUILD_DEADLINE_MS = 600_000;

/**
 * Names a base image that the engine has already: a harness that runs in a container has no files
 * to make one of.
 */
export const BASE_IMAGE_VARIABLE = 'ORDEAL_BASE_IMAGE';

/** Describes the base image for this machine and engine. Quick; nothing is built. */
export function describeBaseImage(engine: Engine): BaseImage {
  const given = process.env[BASE_IMAGE_VARIABLE];
  if (given)
    return { tag: given, missingPackages: [], build: () => Promise.reject(missingBase(given)) };
  if (canRunHostFiles(engine)) {
    const files = findHostFiles();
    const tag = `ordeal-base:${shortHash(`${LAYOUT}${describeHostFiles(files)}`)}`;
    return {
      tag,
      missingPackages: missingNetworkPackages(files),
      build: (progress) => importHostFiles(engine, files, progress),
    };
  }
  const major = process.versions.node.split('.')[0];
  const official = `node:${major}-bookworm-slim`;
  const tag = `ordeal-base:${shortHash(`${LAYOUT}${official}${engine.architecture}`)}`;
  return {
    tag,
    missingPackages: [],
    build: (progress) => extendOfficialImage(engine, official, progress),
  };
}

function missingNetworkPackages({ commands }: HostFiles): readonly string[] {
  const hasIptables = commands.keys().some((name) => name.startsWith('iptables'));
  const hasIproute = commands.has('ip') && commands.has('tc');
  return [...(hasIptables ? [] : ['iptables']), ...(hasIproute ? [] : ['iproute2'])];
}

function canRunHostFiles(engine: Engine): boolean {
  const architecture = { x64: 'amd64', arm64: 'arm64', arm: 'arm' }[process.arch as string];
  return process.platform === 'linux' && architecture === engine.architecture;
}

/** Whether the base image is made from a registry's image, and so needs the network once. */
export function isBaseDownloaded(engine: Engine): boolean {
  return !process.env[BASE_IMAGE_VARIABLE] && !canRunHostFiles(engine);
}

/** Finds the image, or builds it; resolves to its id. Rejects with a `HarnessError`. */
export async function ensureBaseImage(
  engine: Engine,
  base: BaseImage,
  progress: (text: string) => void,
): Promise<string> {
  const found = await findImage(engine, base.tag);
  return found?.Id ?? (await makeSharedImage(engine, base.tag, () => base.build(progress)));
}

function missingBase(tag: string): HarnessError {
  const message = `the image ${tag}, set by ${BASE_IMAGE_VARIABLE}, does not exist in the Docker engine`;
  return new HarnessError({
    message,
    hint: 'load it into the engine: docker save, then docker load',
  });
}

async function importHostFiles(
  engine: Engine,
  files: HostFiles,
  progress: (text: string) => void,
): Promise<string> {
  progress('building the container image from this machine’s Node.js and network tools (once)');
  const changes = [`ENV PATH=${SEARCH_PATH}`, ...imageChanges()];
  if (files.iptablesPlugins !== null) changes.push(`ENV XTABLES_LIBDIR=${files.iptablesPlugins}`);
  const archive = packTar(await listImageEntries(files));
  return await finish('building the container image', importImage(engine, archive, changes));
}

async function extendOfficialImage(
  engine: Engine,
  official: string,
  progress: (text: string) => void,
): Promise<string> {
  if ((await findImage(engine, official))?.Architecture !== engine.architecture) {
    progress(`pulling ${official} (once)`);
    await finish(`pulling ${official}`, pullImage(engine, official));
  }
  progress('installing iptables, iproute2 and libfaketime into the container image (once)');
  const what = 'installing the network tools into the container image';
  const script = [
    'set -e',
    'apt-get update --option APT::Update::Error-Mode=any',
    'apt-get install -y --no-install-recommends iptables iproute2 libfaketime',
    'rm -rf /var/lib/apt/lists/*',
    `mkdir -p ${TOOL_DIRECTORY} /ordeal/lib /data`,
    `ln -s "$(find /usr/lib -name libfaketimeMT.so.1 | head -n 1)" ${FAKETIME_PATH}`,
  ].join('\n');
  const failure = (stderr: string): Error => buildError(what, stderr.split('\n'));
  return await afterBuildScript(
    engine,
    { what, image: official, script, failure },
    async (container) => {
      const changes = [`ENV PATH=${SEARCH_PATH}`, ...imageChanges()];
      return await call(what, commitImage(container, null, changes));
    },
  );
}

/** Awaits a pull or an import; its failure is the build's. */
async function finish<T>(what: string, work: Promise<T>): Promise<T> {
  const told = work.catch((error: unknown) => {
    throw buildError(what, [messageOf(error)]);
  });
  return await call(what, told, BUILD_DEADLINE_MS);
}

function buildError(what: string, output: readonly string[]): HarnessError {
  return new HarnessError({
    message: `${what} failed: ${sanitize(output.slice(-3).join(' | '))}`,
    hint: '`ordeal doctor` checks the engine, its disk space and the tools on this machine',
  });
}
