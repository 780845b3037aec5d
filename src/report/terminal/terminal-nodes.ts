// The table of a cluster's nodes in the terminal.

import { count, formatNumber } from '../../base/text.ts';
import type { RunResults } from '../../results/run.ts';
import { type Line, span } from '../line.ts';
import { countsByNode, finalState, OUTCOMES } from '../overview/nodes.ts';

/** Shows a cluster of a usual size in full, and keeps a larger one from filling the screen. */
const ROWS_MAX = 9;

/** Empty for bundled systems, and for a system with neither a leader nor two nodes with clients. */
export function nodeLines(results: RunResults): Line[] {
  if (results.services === undefined && results.finalReads === undefined) return [];
  const counts = countsByNode(results);
  const serving = new Set([...Object.keys(results.finalReads ?? {}), ...counts.keys()]);
  const hasLeader = results.failovers !== undefined;
  const nodes = [...new Set([...Object.keys(results.nodes), ...serving])].filter(
    (node) => hasLeader || serving.has(node),
  );
  if (serving.size === 0 || nodes.length < 2) return [];
  const outcomes = counts.size > 0 ? OUTCOMES : [];
  const rows = nodes.map((node) => {
    const facts = finalState(node, results);
    const numbers = outcomes.map((outcome) => formatNumber(counts.get(node)?.[outcome] ?? 0));
    const isNotable = counts.get(node)?.ok === 0 || facts.some(({ style }) => style !== 'plain');
    return { cells: [node, ...numbers], facts, isNotable };
  });
  const kept = rows
    .toSorted((a, b) => Number(b.isNotable) - Number(a.isNotable))
    .slice(0, ROWS_MAX);
  const head = ['node', ...(counts.size > 0 ? ['ok', 'failed', 'indeterminate'] : [])];
  const align = aligner([head, ...kept.map(({ cells }) => cells)]);
  const more = rows.length - kept.length;
  return [
    [span('dim', `${align(head)}  final state`)],
    ...rows
      .filter((row) => kept.includes(row))
      .map(
        ({ cells, facts }): Line => [
          align(cells),
          ...facts.flatMap(({ style, text }, place) => [
            place === 0 ? '  ' : '; ',
            span(style, text),
          ]),
        ],
      ),
    ...(more > 0 ? [[span('dim', `${count(more, 'more node')} in the report`)]] : []),
  ];
}

/** Aligns the first column to the left, and the others to the right. */
function aligner(table: readonly (readonly string[])[]): (cells: readonly string[]) => string {
  const width = (column: number): number =>
    Math.max(...table.map((cells) => cells[column]?.length ?? 0));
  return (cells) =>
    cells
      .map((cell, column) => (column === 0 ? cell.padEnd(width(0)) : cell.padStart(width(column))))
      .join('  ');
}
