// The tables of docs/reference/faults.md: where each fault is available, and its evidence.

import { faultKinds, nemeses } from '../nemeses/index.ts';
import { runtimesFor } from '../src/faults/possible.ts';
import { MEASUREMENTS } from '../src/runtime/deployment/measurements.ts';
import { groupedRows, table } from './page-tables.ts';

/** Markdown by marker. */
export function faultTables(): ReadonlyMap<string, string> {
  const available = nemeses.map((nemesis) => [
    `\`${nemesis.name}\``,
    ...(['server', 'program', 'speaker'] as const).map(
      (kind) => runtimesFor(nemesis, kind).join(', ') || 'none',
    ),
  ]);
  const rules = faultKinds
    .filter((kind) => nemeses.includes(kind) || kind.delayedFunctions !== undefined)
    .flatMap(({ evidenceRules }) => evidenceRules)
    .map((rule) => [rule.fault, rule.measured.join(', '), rule.threshold, rule.otherwise]);
  const measurements = Object.entries(MEASUREMENTS).map(([name, how]) =>
    typeof how === 'string'
      ? [name, how, 'the same', 'the same']
      : [name, how.docker, how.process, how.sim],
  );
  const kinds = ['servers', 'hosted nodes', 'Maelstrom programs'];
  return new Map([
    ['available', table(['nemesis', ...kinds], groupedRows(available))],
    ['evidence', table(['fault', 'measures', 'took effect when', 'otherwise reports'], rules)],
    ['measurements', table(['measurement', 'docker', 'process', 'sim'], measurements)],
  ]);
}
