// What killed harnesses left in an engine: found by label, and removed. A run that is still going
// on is left alone unless everything is asked for.

import { createRealClock, sleep } from '../../base/clock.ts';
import { call, type Engine } from './engine/engine.ts';
import {
  BUILDING,
  IMAGE_LABEL,
  type Labels,
  OWNER_LABEL,
  ownerState,
  RUN_LABEL,
  TOOL_LABEL,
} from './engine/labels.ts';
import { type ResourceKind, type ResourceName, removeAll } from './engine/removal.ts';
import { BUILD_REPOSITORY } from './images/build-tags.ts';
import { COMMIT_COMMENT } from './images/commit-image.ts';
import { ensureNodeImage } from './images/node-image.ts';
import { findPayload } from './images/package-files.ts';
import { DISK_SUFFIX, DiskContainer } from './storage/disk-container.ts';

/** Something of ours in an engine. */
export interface Leftover extends ResourceName {
  readonly kind: ResourceKind;
  /** The run it belongs to; null for images and what serves to build them. */
  readonly run: string | null;
  /** Whether the harness that made it still runs; `unknown` where that was on another machine. */
  readonly owner: 'alive' | 'dead' | 'unknown';
}

export interface CleanOptions {
  /** Also what belongs to runs that are still going on, here or elsewhere. */
  readonly all: boolean;
  /** Also the images; the next run builds them anew. */
  readonly images: boolean;
  /** Removes only the resources of this run, even if its owner is alive. */
  readonly run?: string | undefined;
  /** Considers only the resources of this process. See `ownerName`. */
  readonly owner?: string | undefined;
}

export interface CleanResult {
  readonly removed: readonly Leftover[];
  /** Belongs to runs that are still going on. */
  readonly kept: readonly Leftover[];
  /** What could not be removed, and why; one line each. */
  readonly failed: readonly string[];
}

/** What the names of a run's containers begin with. */
const NAME_PREFIX = 'ordeal-';
const OWN_TAG = /^ordeal-(base|node|harness|debian|own):/;

/** A harness that died in the middle of a request leaves an engine that still carries it out. */
const PASSES_MAX = 10;
const PAUSE_MS = 200;

/**
 * Lists containers, networks and volumes that we made: those with a run's label and, since an image
 * that somebody made of a node has it too, with a name that we give. Rejects with a `HarnessError`
 * where the engine fails.
 */
export async function findLeftovers(engine: Engine, owner?: string): Promise<readonly Leftover[]> {
  const { docker } = engine;
  const filters = filtersFor(owner);
  const what = 'listing Ordeal’s Docker resources';
  const [containers, networks, volumes] = await Promise.all([
    call(what, docker.listContainers({ all: true, filters })),
    call(what, docker.listNetworks({ filters })),
    call(what, docker.listVolumes({ filters })),
  ]);
  const made = containers.filter(
    ({ Labels, Names }) =>
      Labels[RUN_LABEL] === BUILDING ||
      (Labels[RUN_LABEL] !== '' && nameOf(Names, NAME_PREFIX).startsWith(NAME_PREFIX)),
  );
  return [
    ...made.map((one) => leftover('container', nameOf(one.Names, one.Id), one.Labels)),
    ...networks.map((one) => leftover('network', one.Id, one.Labels ?? null)),
    ...(volumes.Volumes ?? []).map((one) => leftover('volume', one.Name, one.Labels)),
  ];
}

/** Removes what was left behind. Rejects only where the engine cannot be asked. */
export async function clean(engine: Engine, options: CleanOptions): Promise<CleanResult> {
  const clock = createRealClock();
  const removed = new Map<string, Leftover>();
  let kept: readonly Leftover[] = [];
  let failed: readonly string[] = [];
  const isDue = (one: Leftover): boolean =>
    options.run === undefined ? options.all || one.owner === 'dead' : one.run === options.run;
  await stopFileSystems(engine, isDue, options.owner);
  for (let pass = 0; pass < PASSES_MAX; pass++) {
    if (pass > 0) await sleep(clock, PAUSE_MS);
    const found = await findLeftovers(engine, options.owner);
    const due = found.filter(isDue);
    kept = found.filter((one) => !due.includes(one));
    // One empty look is not enough: what was being made in the first may be there in the second.
    if (due.length === 0 && pass > 0) break;
    const mounts = await removeMounts(engine, due);
    failed = [...mounts, ...(await removeAll(engine, due))];
    for (const one of due) removed.set(`${one.kind} ${one.name}`, one);
  }
  if (options.images) {
    const images = await findImages(engine);
    failed = [...failed, ...(await removeAll(engine, images))];
    for (const one of images) removed.set(`${one.kind} ${one.name}`, one);
  }
  const isGone = (one: Leftover): boolean =>
    !failed.some((line) => line.startsWith(`${one.kind} ${one.name}:`));
  return { removed: [...removed.values()].filter(isGone), kept, failed };
}

/**
 * An engine that has tried to remove a volume of a hung file system no longer answers requests about
 * volumes, so this uses containers only. `removeMounts` repeats and reports any failure.
 */
async function stopFileSystems(
  engine: Engine,
  isDue: (one: Leftover) => boolean,
  owner: string | undefined,
): Promise<void> {
  const filters = filtersFor(owner);
  const running = await call('listing containers', engine.docker.listContainers({ filters }));
  for (const { Id, Names, Labels, Mounts } of running) {
    const name = nameOf(Names, Id);
    const isDisk = name.startsWith(NAME_PREFIX) && name.endsWith(DISK_SUFFIX);
    if (!isDisk || !isDue(leftover('container', name, Labels))) continue;
    const image = await ensureNodeImage(engine, findPayload(), () => undefined);
    const volumes = Mounts.find(({ Type }) => Type === 'bind')?.Destination;
    await new DiskContainer(engine, image.id, name).removeMounts(volumes);
  }
}

/** A volume cannot be removed while the file system for storage faults is mounted on it. */
async function removeMounts(engine: Engine, due: readonly Leftover[]): Promise<readonly string[]> {
  const markers = due.filter(({ kind, name }) => kind === 'volume' && name.endsWith(DISK_SUFFIX));
  if (markers.length === 0) return [];
  const image = await ensureNodeImage(engine, findPayload(), () => undefined);
  const removals = markers.map(({ name }) =>
    new DiskContainer(engine, image.id, name).removeMounts(),
  );
  return (await Promise.all(removals)).flat();
}

async function findImages(engine: Engine): Promise<readonly Leftover[]> {
  // Older versions gave images the label of everything else. Builds of a user's Dockerfile have none.
  const listed = await Promise.all(
    [{ label: [IMAGE_LABEL] }, { label: [TOOL_LABEL] }, { reference: [BUILD_REPOSITORY] }].map(
      (filters) => call('listing images', engine.docker.listImages({ filters })),
    ),
  );
  // An image that a user built on one of Ordeal's inherits its labels, but not its name.
  const names: string[] = [];
  for (const { Id, RepoTags } of listed.flat()) {
    const tags = (RepoTags ?? []).filter((tag) => tag !== '<none>:<none>');
    names.push(...tags.filter((tag) => OWN_TAG.test(tag)));
    if (tags.length === 0 && (await hasOwnLastLayer(engine, Id))) names.push(Id);
  }
  return [...new Set(names)]
    .sort((a, b) => Number(a.startsWith('ordeal-base:')) - Number(b.startsWith('ordeal-base:')))
    .map((name) => ({ kind: 'image', name, run: null, owner: 'unknown' }));
}

/** For an image with Ordeal's label. An import has no parent from which to inherit that. */
async function hasOwnLastLayer({ docker }: Engine, id: string): Promise<boolean> {
  const history: Promise<readonly { readonly Comment?: string }[]> = docker.getImage(id).history();
  // Another process may have removed the image since it was listed.
  const layers = await call('reading the history of an image', history).catch(() => []);
  const comment = layers[0]?.Comment ?? '';
  return comment === COMMIT_COMMENT || (layers.length === 1 && /^imported from/i.test(comment));
}

function filtersFor(owner: string | undefined): { label: string[] } {
  return { label: [RUN_LABEL, ...(owner === undefined ? [] : [`${OWNER_LABEL}=${owner}`])] };
}

function leftover(kind: ResourceKind, name: string, labels: Labels | null): Leftover {
  const run = labels?.[RUN_LABEL] ?? null;
  return { kind, name, run: run === BUILDING ? null : run, owner: ownerState(labels ?? {}) };
}

/** The engine's names start with a slash; a container that is half removed may have none. */
function nameOf(names: readonly string[] | null, id: string): string {
  return names?.[0]?.replace(/^\//, '') ?? id;
}
