// The generated parts of docs/reference/workloads.md: each workload's guarantee, checkers and operations.

import type { Checker } from '../checkers/checker.ts';
import { createRandom } from '../src/base/random.ts';
import { workloads } from '../workloads/index.ts';
import type { OperationShape, Workload } from '../workloads/workload.ts';
import { code, type Texts, table } from './page-tables.ts';

export function workloadTables(): Texts {
  const rows = workloads.map(({ name, promise }) => [promise, `[${name}](#${name})`]);
  return new Map([
    ['workloads-by-promise', table(['guarantee', 'workload'], rows)],
    ['workload-operations', workloads.map(sectionOf).join('\n\n')],
  ]);
}

function sectionOf(workload: Workload): string {
  const checkers = checkersOf(workload)
    .filter(({ promise }) => promise !== null)
    .map(({ name }) => code(name));
  const operations = operationTable(workload);
  const first = workloads.find((each) => operationTable(each) === operations) ?? workload;
  return [
    `### ${workload.name}`,
    '',
    workload.summary.replace(/^./, (letter) => letter.toUpperCase()).replace(/[^?]$/, '$&.'),
    `Checked by ${checkers.join(', ')}.`,
    '',
    first === workload ? operations : `It has the operations of [${first.name}](#${first.name}).`,
  ].join('\n');
}

function operationTable({ operations }: Workload): string {
  const rows = Object.entries(operations).map(([f, shape]) => rowOf(f, shape));
  return table(['operation', 'key', 'value', 'result', '`fail` if'], rows);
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
