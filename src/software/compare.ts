// Decides whether stored results still apply to the software, for every `--resume` and corpus.

import { InterruptedError, messageOf } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { shortenedList } from '../base/text.ts';
import { keptResults, type SoftwareLimit } from '../verdict/untested/software.ts';
import { isWithin, wholeListing } from './files.ts';
import { identifySoftware, type SoftwareSource } from './identify.ts';
import { hasSoftware } from './parts.ts';
import { changedPods, podSoftwareOf, unreadIn, withCredentialsOf, withVarying } from './pods.ts';
import {
  type Digests,
  type PodSoftware,
  SOFTWARE_FORMAT,
  type Software,
  type SoftwareOptions,
  type StoredSoftware,
} from './types.ts';

/** A message must stay readable after a change of branch. */
const NAMES_SHOWN = 8;

export interface Difference {
  /** A clause such as "notes.md changed". */
  readonly text: string;
  /** False if only dependencies or the environment changed, or if something was not comparable. */
  readonly isInProject: boolean;
}

export interface Comparison {
  /** The record to store. Undefined if only bundled systems are tested. */
  readonly software: Software | undefined;
  /** Why the earlier results must not be kept. Null if they may be. */
  readonly difference: Difference | null;
  /** Set if they may be kept only because of `acceptChanges`. */
  readonly limit: SoftwareLimit | null;
}

export interface PodSource {
  /** Deploys each system of the runtime `kubernetes` once, and resolves to the clusters' facts. */
  readonly deploy: () => Promise<readonly JsonObject[]>;
  /** The caller passes each later cluster to `comparePods`, so a new record needs no deployment. */
  readonly isWatched?: boolean;
}

type Source = SoftwareSource & SoftwareOptions & { readonly pods?: PodSource | undefined };

/** The pods as they are now, and why they cannot be compared. */
interface FoundPods {
  readonly pods?: PodSoftware;
  readonly obstacle?: string | undefined;
}

/** `earlier` is null if there are no results yet, and undefined if they have no record. */
export async function compareSoftware(
  source: Source,
  earlier: StoredSoftware | null | undefined,
): Promise<Comparison> {
  const setups = source.setups.filter((setup) => hasSoftware(setup, source.registry));
  if (setups.length === 0) return { software: undefined, difference: null, limit: null };
  const before = isComparable(earlier) ? earlier : null;
  const outputs = isTexts(earlier?.outputs) ? earlier.outputs : [];
  const ignoredFiles = [...(source.ignoredFiles ?? []), ...outputs];
  const local = await identifySoftware({ ...source, setups, ignoredFiles }, before);
  const { pods, obstacle } = await findPods(source, before, local);
  const software = { ...local, ...(pods && { pods }) };
  const difference = earlier === null ? null : differenceOf(before, software, obstacle);
  return decide(before, software, difference, source);
}

/** For a cluster that starts after `compareSoftware`. The first one completes the record. */
export function comparePods(
  before: Software,
  pods: PodSoftware,
  options: SoftwareOptions,
): Comparison {
  const next = before.pods === undefined ? pods : withVarying(before.pods, pods);
  const [text] = clause(changedPods(before.pods ?? pods, next), 'changed');
  const difference = text === undefined ? null : { text, isInProject: true };
  return decide(before, { ...before, pods: next }, difference, options);
}

async function findPods(
  { pods: source, acceptChanges, signal }: Source,
  before: Software | null,
  local: Software,
): Promise<FoundPods> {
  if (source === undefined) return {};
  const obstacle = before?.pods === undefined ? 'not recorded' : undefined;
  const isRejected = !acceptChanges && differenceOf(before, local)?.isInProject;
  // A deployment is slow, and would not change the decision.
  if (source.isWatched && (obstacle !== undefined || isRejected)) return { obstacle };
  try {
    const pods = withCredentialsOf(before?.pods, podSoftwareOf(await source.deploy()));
    const varying = before?.pods?.varying;
    return { pods: { ...pods, ...(varying && { varying }) }, obstacle };
  } catch (cause) {
    if (signal?.aborted) throw new InterruptedError({ message: 'interrupted', cause });
    return { obstacle: messageOf(cause).split('\n')[0] };
  }
}

function decide(
  before: Software | null,
  software: Software,
  difference: Difference | null,
  { acceptChanges }: SoftwareOptions,
): Comparison {
  if (difference !== null && !acceptChanges) return { software, difference, limit: null };
  const limit = difference && keptResults(difference.text);
  const accepted = [...new Set([...(before?.accepted ?? []), ...(limit ? [limit.text] : [])])];
  // After a failed deployment, the kept results still belong to the earlier pods.
  const pods = software.pods ?? before?.pods;
  return { software: { ...software, ...(pods && { pods }), accepted }, difference: null, limit };
}

/** A stored record may have any shape. */
function isComparable(stored: StoredSoftware | null | undefined): stored is Software {
  if (stored?.format !== SOFTWARE_FORMAT) return false;
  const { parts, environment, unidentified, files, dependencies, outputs, accepted, pods } = stored;
  const tables = [parts, environment, unidentified, files?.digests, dependencies?.digests];
  return (
    tables.every((table) => table && isTexts(Object.values(table))) &&
    [files?.depth, dependencies?.depth].every(Number.isInteger) &&
    [outputs, accepted].every(isTexts) &&
    (pods === undefined ||
      [pods?.images, pods?.charts, pods?.definitions ?? [], pods?.varying ?? []].every(isTexts))
  );
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function differenceOf(
  before: Software | null,
  now: Software,
  podObstacle?: string,
): Difference | null {
  if (before === null) {
    const text = 'the software cannot be compared (not recorded by this version of Ordeal)';
    return { text, isInProject: false };
  }
  const unidentified: Software['unidentified'] = {
    ...before.unidentified,
    ...now.unidentified,
    ...(podObstacle !== undefined && { 'the images and charts of the pods': podObstacle }),
    ...Object.fromEntries(
      (now.pods?.varying ?? []).map((name) => [`the deployed ${name}`, 'differs between clusters']),
    ),
    ...Object.fromEntries(
      unreadIn(before.pods, now.pods).map((name) => [`the deployed ${name}`, 'not readable']),
    ),
  };
  // A file may have become an output since, for example as the argument of --known.
  const newOutputs = now.outputs.filter((name) => !before.outputs.includes(name));
  const changedIn = (old: Digests, current: Digests): readonly string[] =>
    Object.keys({ ...old, ...current }).filter((name) => {
      const isInBoth = Object.hasOwn(old, name) && Object.hasOwn(current, name);
      if (isInBoth) return old[name] !== current[name];
      if (isWithin(name, Object.keys(unidentified))) return false;
      return Object.hasOwn(current, name) || !isWithin(name, newOutputs);
    });
  const changedFiles = (kind: 'files' | 'dependencies'): readonly string[] =>
    wholeListing(kind) in unidentified ? [] : changedIn(before[kind].digests, now[kind].digests);
  const inProject = [
    ...changedFiles('files'),
    ...changedIn(before.parts, now.parts),
    ...(before.pods && now.pods ? changedPods(before.pods, now.pods) : []),
  ];
  const changed = [
    ...inProject,
    ...changedIn(before.environment, now.environment),
    ...changedFiles('dependencies'),
  ];
  const unknown = Object.entries(unidentified).map(([name, reason]) => `${name} (${reason})`);
  const clauses = [...clause(changed, 'changed'), ...clause(unknown, 'cannot be compared')];
  if (clauses.length === 0) return null;
  return { text: clauses.join(', and '), isInProject: inProject.length > 0 };
}

function clause(names: readonly string[], predicate: string): readonly string[] {
  return names.length === 0 ? [] : [`${shortenedList(names, NAMES_SHOWN)} ${predicate}`];
}
