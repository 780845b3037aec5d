// Reads a server's Prometheus metrics. A slow, huge or malformed response gives fewer metrics, and
// does not end the run.

import { bucketName } from '../../base/growth.ts';
import type { ClusterDefinition } from '../../config/definition.ts';
import type { OwnSystem } from '../../config/own.ts';
import type { MetricValues } from '../../node/types.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import { hookLinksOf } from '../hook-links.ts';
import { Endpoint } from '../http/endpoint.ts';
import { get } from '../http/send.ts';

const BYTES_MAX = 4 << 20;
const NAMES_MAX = 200;
const BUCKETS_MAX = 400;

export async function scrape(
  { port, path = '/metrics', only }: NonNullable<ClusterDefinition['metrics']>,
  access: NodeAccess,
  timeoutMs: number,
  own?: OwnSystem,
): Promise<MetricValues | null> {
  const { host, port: number } = await access.endpoint(port);
  const signal = AbortSignal.timeout(timeoutMs);
  const { ok, text, cut } = await (own?.http?.find(access.node, port)
    ? new Endpoint(await hookLinksOf(own, access, timeoutMs, signal), access.node, port).get(
        path,
        signal,
        BYTES_MAX,
      )
    : get(`http://${host}:${number}${path}`, signal, BYTES_MAX));
  if (!ok || cut === 'broken') return null;
  // Of a line that was cut the number would be another.
  return readExposition(cut === 'too-large' ? text.slice(0, text.lastIndexOf('\n')) : text, only);
}

/** The labels end at the first brace outside quotes: an exemplar after the value has braces too. */
const SAMPLE =
  /^\s*([a-z_:][\w:]*)(?:\s*(\{[^"}]*(?:"[^"\\]*(?:\\.[^"\\]*)*"[^"}]*)*\})\s*|\s+)(\S+)/i;
/** What a summary says by itself; of all nodes together it says nothing. */
const QUANTILE = /[{,]\s*quantile\s*=/;
const BOUND = /[{,]\s*le\s*=\s*"([^"]*)"/;

/**
 * Prometheus' text format: `name{label="value"} 12`. Samples of one name are added up, whatever
 * their labels, but for the bounds of a histogram's buckets; `only`: what names begin with.
 */
export function readExposition(text: string, only: readonly string[] = ['']): MetricValues {
  const values = new Map<string, number>();
  let buckets = 0;
  for (const line of text.split('\n')) {
    const [, base, labels = '', sample] = SAMPLE.exec(line) ?? [];
    if (base === undefined || QUANTILE.test(labels)) continue;
    const value = Number(sample);
    if (!Number.isFinite(value) || !only.some((begin) => base.startsWith(begin))) continue;
    const bound = BOUND.exec(labels)?.[1];
    const name =
      bound === undefined ? base : bucketName(base.replace(/_bucket$/, ''), boundOf(bound));
    if (!values.has(name)) {
      if (bound === undefined ? values.size - buckets >= NAMES_MAX : buckets >= BUCKETS_MAX)
        continue;
      if (bound !== undefined) buckets++;
    }
    values.set(name, (values.get(name) ?? 0) + value);
  }
  return Object.fromEntries(values);
}

/** One bound has many spellings: `1e-05`, `0.5`, `5.0`. */
const boundOf = (text: string): number => (text === '+Inf' ? Infinity : Number(text));
