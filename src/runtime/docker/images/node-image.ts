// The image that nodes and sandboxes run: the base image plus our programs. Its labels remember
// what sandboxes were found to be able to do, so that a warm start asks the engine one question and
// builds and probes nothing.

import { readFileSync } from 'node:fs';
import type Docker from 'dockerode';
import { assert } from '../../../base/errors.ts';
import { shortHash } from '../../../base/short-hash.ts';
import { type Facilities, WHAT_IS_TRIED } from '../../sandbox/facilities.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import { call, type Engine } from '../engine/engine.ts';
import { imageChanges } from '../engine/labels.ts';
import { packTar } from '../engine/tar.ts';
import { attachAgent } from '../nodes/attach-agent.ts';
import { probeAgent } from '../nodes/probe-agent.ts';
import { describeBaseImage, ensureBaseImage } from './base-image.ts';
import { commitImage } from './commit-image.ts';
import { findImage } from './find-image.ts';
import type { Payload } from './package-files.ts';
import { makeSharedImage } from './shared-image.ts';

export interface NodeImage {
  readonly id: string;
  readonly tag: string;
  readonly facilities: Facilities;
}

/** Where the programs are in the image. */
export const HOST_PATH = '/ordeal/node-host.mjs';
export const AGENT_PATH = '/ordeal/agent.mjs';
export const DISK_PATH = '/ordeal/disk.mjs';
/** Where a node's volume is mounted, and what is in it. */
export const DATA_PATH = '/data';
export const STORAGE_PATH = `${DATA_PATH}/storage`;
/** Where a program is that does not come with Ordeal. */
export const PROGRAM_PATH = `${DATA_PATH}/program.json`;
export const CLOCK_PATH = `${DATA_PATH}/clock/offset`;
/** Whom nodes run as: nobody, who owns their storage and nothing else. */
export const NODE_USER = 65534;
/**
 * What libfaketime reads where nothing is wrong. The rate must always be there: it keeps the last
 * one it was told.
 */
const RIGHT_CLOCK = '+0 x1\n';

/** Content by path in the image. */
type Files = Readonly<Record<string, Buffer>>;

const FACILITIES_LABEL = 'dev.ordeal.facilities';

/**
 * Finds the image, or builds it. Rejects with a `HarnessError` where that fails. With `recheck`, a
 * cached result that lacks a facility is probed again: a kernel module may have been loaded since.
 */
export async function ensureNodeImage(
  engine: Engine,
  payload: Payload,
  progress: (text: string) => void,
  { recheck = false }: { readonly recheck?: boolean } = {},
): Promise<NodeImage> {
  const base = describeBaseImage(engine);
  const files: Files = {
    [HOST_PATH]: readFileSync(payload.hostFile),
    [AGENT_PATH]: readFileSync(payload.agentFile),
    [DISK_PATH]: readFileSync(payload.diskFile),
  };
  // The kernel is part of the name because what was found in one kernel is not true of another.
  const versions = [engine.kernel, engine.version, shortHash(WHAT_IS_TRIED), `${NODE_USER}`];
  const parts = [base.tag, ...Object.values(files).map(shortHash), ...versions];
  const tag = `ordeal-node:${shortHash(parts.join('\n'))}`;
  const existing = await findImage(engine, tag);
  if (existing !== null) {
    const facilities = decodeFacilities(existing.Config.Labels?.[FACILITIES_LABEL]);
    if (facilities !== null && !(recheck && (await hasGained(engine, existing.Id, facilities)))) {
      return { id: existing.Id, tag, facilities };
    }
  }
  const baseId = await ensureBaseImage(engine, base, progress);
  progress('checking which faults this engine and kernel allow (once)');
  const make = (): Promise<string> => addPrograms(engine, baseId, files);
  const id = await makeSharedImage(engine, tag, make, existing?.Id);
  const { Config } = await call('inspecting the node image', engine.docker.getImage(id).inspect());
  const facilities = decodeFacilities(Config.Labels?.[FACILITIES_LABEL]);
  assert(facilities !== null, 'a new node image records its facilities');
  return { id, tag, facilities };
}

/** One container serves for both: its file system becomes the image, and the probes run in it. */
async function addPrograms(engine: Engine, baseId: string, files: Files): Promise<string> {
  const what = 'building the node image';
  return await withThrowaway(engine, what, probeSpec(baseId), async (container) => {
    await call(what, container.putArchive(packTar(programs(files)), { path: '/' }));
    const facilities = await probe(container, what);
    const changes = [
      ...imageChanges(),
      `LABEL ${FACILITIES_LABEL}=${encodeFacilities(facilities)}`,
    ];
    return await call(what, commitImage(container, null, changes));
  });
}

/** Whether a facility works now that did not when the image was built. */
async function hasGained(engine: Engine, image: string, cached: Facilities): Promise<boolean> {
  const working = ({ found }: Facilities): number =>
    Object.values(found).filter(({ works }) => works).length;
  if (working(cached) === Object.keys(cached.found).length) return false;
  const what = 'checking the fault tools';
  const now = await withThrowaway(engine, what, probeSpec(image), (one) => probe(one, what));
  return working(now) > working(cached);
}

function probeSpec(image: string): Docker.ContainerCreateOptions {
  return {
    Image: image,
    Cmd: ['node', AGENT_PATH],
    OpenStdin: true,
    HostConfig: {
      NetworkMode: 'none',
      CapDrop: ['ALL'],
      CapAdd: ['NET_ADMIN', 'NET_RAW'],
      SecurityOpt: ['no-new-privileges'],
      LogConfig: { Type: 'none', Config: {} },
    },
  };
}

async function probe(container: Docker.Container, what: string): Promise<Facilities> {
  const agent = await call(what, attachAgent(container, 'a probe container'));
  try {
    await call(what, container.start());
    await call(what, agent.ready());
    return await probeAgent(agent);
  } finally {
    agent.close();
  }
}

/**
 * The volume's first content comes from the image: the engine copies it when the volume is made.
 */
function programs(files: Files): Parameters<typeof packTar>[0] {
  const directory = (path: string) =>
    ({ kind: 'directory', path: path.slice(1), mode: 0o755 }) as const;
  const text = (path: string, content: string | Buffer) =>
    ({ kind: 'text', path: path.slice(1), mode: 0o644, content }) as const;
  return [
    directory('/ordeal'),
    ...Object.entries(files).map(([path, content]) => text(path, content)),
    directory(DATA_PATH),
    { ...directory(STORAGE_PATH), owner: NODE_USER },
    directory(`${DATA_PATH}/clock`),
    text(CLOCK_PATH, RIGHT_CLOCK),
  ];
}

function encodeFacilities(facilities: Facilities): string {
  return Buffer.from(JSON.stringify(facilities)).toString('base64url');
}

/** Null where the label is absent or damaged: then it is found out anew. */
function decodeFacilities(label: string | undefined): Facilities | null {
  if (label === undefined) return null;
  try {
    const value = JSON.parse(Buffer.from(label, 'base64url').toString('utf8')) as Facilities;
    return typeof value.found.drop.works === 'boolean' ? value : null;
  } catch {
    return null;
  }
}
