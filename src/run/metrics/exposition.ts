// Writes the readings of all nodes in Prometheus' text format.
// https://prometheus.io/docs/instrumenting/exposition_formats/

import type { MetricLine } from './metric-log.ts';

/** A name that Prometheus allows, and the upper bound of a histogram's bucket. */
const NAME = /^([a-z_:][\w:]*)(?:\{le="([^"\\\n]*)"\})?$/i;

/** The order of the samples of one node within a histogram or summary. */
const SUFFIXES: readonly string[] = ['_bucket', '_sum', '_count'];

interface Sample {
  readonly node: string;
  readonly name: string;
  readonly bound: string | undefined;
  readonly value: number;
}

type FamilyType = 'counter' | 'gauge' | 'histogram' | 'summary' | 'untyped';

/** Samples whose names Prometheus does not allow are left out. */
export function exposition(lines: Iterable<MetricLine>): string {
  const samples = [...lines].flatMap(samplesOf);
  const names = new Set(samples.map(({ name }) => name));
  const families = new Map<string, Sample[]>();
  for (const sample of samples) {
    const { name, type } = familyOf(sample.name, names);
    const header = `# TYPE ${name} ${type}\n`;
    if (!families.has(header)) families.set(header, []);
    families.get(header)?.push(sample);
  }
  return [...families]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([header, members]) => header + members.sort(inOrder).map(lineOf).join(''))
    .join('');
}

function samplesOf({ node, values }: MetricLine): Sample[] {
  return Object.entries(values).flatMap(([full, value]) => {
    const [, name, bound] = NAME.exec(full) ?? [];
    return name === undefined ? [] : [{ node, name, bound, value }];
  });
}

/** Readings carry no types, so the type follows from Prometheus' naming conventions. */
function familyOf(
  name: string,
  names: ReadonlySet<string>,
): { readonly name: string; readonly type: FamilyType } {
  const base = name.replace(/_(bucket|sum|count)$/, '');
  if (base !== name && !names.has(base)) {
    if (names.has(`${base}_bucket`)) return { name: base, type: 'histogram' };
    const isSummary = names.has(`${base}_sum`) && names.has(`${base}_count`);
    if (isSummary) return { name: base, type: 'summary' };
  }
  if (name.endsWith('_total')) return { name, type: 'counter' };
  return { name, type: name === 'up' ? 'gauge' : 'untyped' };
}

function inOrder(a: Sample, b: Sample): number {
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  const rank = ({ name }: Sample): number => SUFFIXES.findIndex((end) => name.endsWith(end));
  const bound = (sample: Sample): number =>
    sample.bound === '+Inf' ? Number.MAX_VALUE : Number(sample.bound ?? 0);
  return rank(a) - rank(b) || bound(a) - bound(b);
}

function lineOf({ node, name, bound, value }: Sample): string {
  const escaped = node.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n');
  return `${name}{node="${escaped}"${bound === undefined ? '' : `,le="${bound}"`}} ${value}\n`;
}
