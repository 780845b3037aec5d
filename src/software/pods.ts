// The images, charts and definitions of deployed pods, which only a started cluster can report.

import {
  CHART_DEFINITION,
  CREDENTIAL_DIGEST,
  UNDECLARED_MARK,
  UNREAD_DIGEST,
} from '../base/definition-marks.ts';
import type { JsonObject } from '../base/json.ts';
import type { PodSoftware } from './types.ts';

type Field = 'images' | 'charts' | 'definitions';

/** The union for the `facts` of these clusters. */
export function podSoftwareOf(facts: readonly JsonObject[]): PodSoftware {
  const textsOf = (field: Field): readonly string[] =>
    facts.flatMap((each) => each[field] ?? []).map(String);
  // The same image has other prefixes in other registries and container runtimes.
  const images = textsOf('images').map((text) => text.replace(/=.*(?=sha256:)/, '='));
  return {
    images: union(images),
    charts: union(textsOf('charts')),
    definitions: union(textsOf('definitions')),
  };
}

function union(...lists: readonly (readonly string[])[]): readonly string[] {
  return [...new Set(lists.flat())].sort();
}

/**
 * The record after one more cluster. A chart may generate values and names, so the second cluster shows
 * which definitions vary. Any other one that differs later has changed, unless a controller writes it
 * or it could not be read.
 */
export function withVarying(before: PodSoftware, now: PodSoftware): PodSoftware {
  const isInBoth = (name: string): boolean =>
    [before, now].every(({ definitions = [] }) => definitions.map(nameOf).includes(name));
  const next = withCredentialsOf(before, now);
  const undeclared = (now.definitions ?? []).filter((entry) =>
    entry.includes(`=${UNDECLARED_MARK}`),
  );
  const uncertain = [...unreadIn(before, now), ...undeclared.map(nameOf)];
  const found = differing(before, next, 'definitions')
    .map(nameOf)
    .filter((name) => !name.startsWith(CHART_DEFINITION))
    .filter((name) => before.varying === undefined || !isInBoth(name) || uncertain.includes(name));
  return { ...next, varying: union(before.varying ?? [], found) };
}

/** One in 25 short generated values does not look generated, so a key that once held one stays a credential. */
export function withCredentialsOf(before: PodSoftware | undefined, now: PodSoftware): PodSoftware {
  const definitions = (now.definitions ?? []).map((entry) => {
    const credential = `${nameOf(entry)}=${CREDENTIAL_DIGEST}`;
    return before?.definitions?.includes(credential) ? credential : entry;
  });
  return { ...now, definitions };
}

/** The names of the definitions that these clusters could not read. */
export function unreadIn(...records: readonly (PodSoftware | undefined)[]): readonly string[] {
  const entries = records.flatMap((record) => record?.definitions ?? []);
  return union(entries.filter((entry) => entry.endsWith(`=${UNREAD_DIGEST}`)).map(nameOf));
}

function differing(before: PodSoftware, now: PodSoftware, field: Field): readonly string[] {
  const [old, current] = [withCredentialsOf(now, before), withCredentialsOf(before, now)];
  return [...new Set(old[field]).symmetricDifference(new Set(current[field]))];
}

function nameOf(entry: string): string {
  return entry.split('=')[0] as string;
}

/** The names of the changed parts, such as `the image of the container db`, except those that cannot be compared. */
export function changedPods(before: PodSoftware, now: PodSoftware): readonly string[] {
  const changed = (field: Field): readonly string[] => differing(before, now, field);
  const containers = new Set(changed('images').map(nameOf));
  const [old, current] = [before, now].map(({ charts }) => charts.join(', ') || 'none');
  return [
    ...[...containers].map((name) => `the image of the container ${name}`),
    ...(changed('charts').length > 0 ? [`the chart (from ${old} to ${current})`] : []),
    ...[...new Set(changed('definitions').map(nameOf))]
      .filter((name) => !now.varying?.includes(name) && !unreadIn(before, now).includes(name))
      .map((name) => `the deployed ${name}`),
  ];
}
