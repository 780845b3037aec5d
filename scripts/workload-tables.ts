// The page of workloads: which one is for what a system promises, what each holds it to, and what
// it asks of a client.

import type { Checker } from '../checkers/checker.ts';
import { createRandom } from '../src/base/random.ts';
import { workloads } from '../workloads/index.ts';
import type { OperationShape, Workload } from '../workloads/workload.ts';
import { type Texts, table } from './page-tables.ts';

export function workloadTables(): Texts {
  const rows = workloads.map(({ name, promise }) => [promise, `[${name}](#${name})`]);
  return new Map([
    ['workloads-by-promise', table(['guarantee', 'workload'], rows)],
    ['workload-operations', workloads.map(sectionOf).join('\n\n')],
  ]);
}

function sectionOf(workload: Workload): string {
  const { name, summary, operations } = workload;
  const checks = checkersOf(workload).flatMap(({ name: checker, promise }) =>
    promise === null ? [] : [[`\`${checker}\``, promise]],
  );
  return [
    `### ${name}`,
    '',
    summary.replace(/^./, (letter) => letter.toUpperCase()).replace(/[^?]$/, '$&.'),
    '',
    table(['checker', 'guarantee'], checks),
    '',
    table(
      ['operation', 'key', 'value', 'result', '`fail` if'],
      Object.entries(operations).map(([f, shape]) => rowOf(f, shape)),
    ),
  ].join('\n');
}

function rowOf(f: string, shape: OperationShape): readonly string[] {
  const { summary, key, takes, gives, refused, optional } = shape;
  const what = `\`${f}\` ${summary}${optional === true ? ' (optional)' : ''}`;
  return [what, key ? 'yes' : '', takes ?? '', gives ?? '', refused ?? ''];
}

function checkersOf({ create }: Workload): readonly Checker[] {
  const load = { concurrency: 1, keys: 1, operationsPerKeyMax: 1 };
  return create({ ...load, random: createRandom(1), systemOptions: {} }).checkers;
}
