// What the nodes of a run measure, for a Prometheus that watches it as it goes: one address for all
// of them.

import { createServer } from 'node:http';
import { UsageError } from '../../base/errors.ts';
import type { MetricLine } from './metric-log.ts';

const LOOPBACK = '127.0.0.1';

/**
 * `latest`: the last reading of each node. Resolves to what ends it; rejects with a `UsageError`
 * where the port is taken.
 */
export function serveMetrics(
  port: number,
  latest: () => Iterable<MetricLine>,
): Promise<() => void> {
  const server = createServer((_, response) => {
    response.setHeader('content-type', 'text/plain; version=0.0.4; charset=utf-8');
    response.end(exposition(latest()));
  });
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return new Promise((resolve, reject) => {
    server.once('error', (cause) => {
      const message = `--metrics-port: ${port} cannot be listened on`;
      reject(new UsageError({ message, hint: 'give one that is free', cause }));
    });
    server.listen(port, LOOPBACK, () => resolve(close));
  });
}

/** A name as Prometheus allows it, and the bound of a histogram's bucket. */
const NAME = /^([a-z_:][\w:]*)(?:\{(le="[^"\\]*")\})?$/i;

/** Prometheus' text format; what a node calls otherwise than that allows is left out. */
export function exposition(lines: Iterable<MetricLine>): string {
  const samples = [...lines].flatMap(({ node, values }) =>
    Object.entries(values).flatMap(([full, value]) => {
      const [, name, bound] = NAME.exec(full) ?? [];
      const labels = [`node="${node}"`, ...(bound === undefined ? [] : [bound])];
      return name === undefined ? [] : [`${name}{${labels.join(',')}} ${value}\n`];
    }),
  );
  // Samples of one name have to stand together.
  return samples.sort().join('');
}
