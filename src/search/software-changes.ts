// Compares the software of two simulated runs: the simulator, Node.js, the hashes of the programs
// and the versions of the databases, which the runtime stores among a run's facts.

import type { Json, JsonObject } from '../base/json.ts';

const LABELS: Readonly<Record<string, string>> = {
  sha256: 'the hash of the program',
  program: 'the main module',
  origin: 'the origin of the files',
  earlier: 'the hashes of the start-up programs',
  redis: 'the Redis version',
  postgresql: 'the PostgreSQL version',
  initScripts: 'the hash of the initialization scripts',
};

/** One sentence for each difference. Nodes with the same difference share a sentence. */
export function softwareChanges(stored: JsonObject, current: JsonObject): readonly string[] {
  const changes = new Map<string, { label: string; change: string; names: string[] }>();
  const programs = programsOf(current);
  for (const [name, identity] of programsOf(stored)) {
    for (const [field, before] of Object.entries(identity)) {
      const change = changeOf(before, programs.get(name)?.[field]);
      if (change === null) continue;
      const key = `${field} ${change}`;
      const names = [...(changes.get(key)?.names ?? []), name];
      changes.set(key, { label: LABELS[field] ?? field, change, names });
    }
  }
  const version = programs.size === 0 ? null : changeOf(stored?.['node'], current['node']);
  const [before, now] = [revisionOf(stored), revisionOf(current)];
  const isRevised = programsOf(stored).size > 0 && before !== now;
  return [
    ...(isRevised
      ? [
          `the simulator changed from revision ${before} to ${now}, so the same seed can give another history`,
        ]
      : []),
    ...(version === null ? [] : [`the Node.js version ${version}`]),
    ...[...changes.values()].map(
      ({ label, names, change }) => `${label} of ${names.join(', ')} ${change}`,
    ),
  ];
}

/** By `node` or `node/process`, with `@version` appended for the later versions of an upgrade. */
export function programsOf(facts: JsonObject): ReadonlyMap<string, JsonObject> {
  const entries = Object.entries(objectOf(objectOf(facts)['programs']));
  return new Map(entries.map(([name, identity]) => [name, objectOf(identity)]));
}

/** The first revision did not store its number. */
function revisionOf(facts: JsonObject): string {
  return shown(objectOf(facts)['simulator'] ?? 1);
}

/** Stored facts come from a file, and may have any shape. */
function objectOf(value: Json | undefined): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {};
}

function changeOf(before: Json | undefined, after: Json | undefined): string | null {
  if (before === undefined || JSON.stringify(before) === JSON.stringify(after)) return null;
  return `changed from ${shown(before)} to ${shown(after ?? 'none')}`;
}

function shown(value: Json): string {
  if (typeof value !== 'string') return JSON.stringify(value);
  return /^[\da-f]{64}$/.test(value) ? value.slice(0, 12) : value;
}
