// Writes JUnit XML, as GitLab and Jenkins read it.

import { sanitize } from '../base/text.ts';

export type JunitOutcome =
  | { readonly element: 'skipped'; readonly message: string }
  | {
      readonly element: 'failure' | 'error';
      readonly message: string;
      readonly type: string;
      readonly body: readonly string[];
    };

export interface JunitCase {
  readonly name: string;
  readonly durationMs?: number;
  /** Absent for a pass. */
  readonly outcome?: JunitOutcome | undefined;
  readonly output?: readonly string[];
}

export function junitDocument(
  title: string,
  suites: ReadonlyMap<string, readonly JunitCase[]>,
  startedAt: string,
): string {
  const timestamp = startedAt.replace(/\.\d+Z$/, '');
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="${attribute(title)}" ${totals([...suites.values()].flat())}>`,
    ...[...suites].flatMap(([name, cases]) => [
      `  <testsuite name="${attribute(name)}" ${totals(cases)} ` +
        `skipped="${countOf(cases, 'skipped')}" timestamp="${timestamp}">`,
      ...cases.flatMap((each) => caseLines(each, name)),
      '  </testsuite>',
    ]),
    '</testsuites>',
    '',
  ].join('\n');
}

function countOf(cases: readonly JunitCase[], element: JunitOutcome['element']): number {
  return cases.filter(({ outcome }) => outcome?.element === element).length;
}

function totals(cases: readonly JunitCase[]): string {
  const [failures, errors] = [countOf(cases, 'failure'), countOf(cases, 'error')];
  const time = seconds(cases.reduce((sum, { durationMs = 0 }) => sum + durationMs, 0));
  return `tests="${cases.length}" failures="${failures}" errors="${errors}" time="${time}"`;
}

function caseLines(
  { name, durationMs = 0, outcome, output = [] }: JunitCase,
  suite: string,
): string[] {
  const head = `    <testcase name="${attribute(name)}" classname="${attribute(suite)}" time="${seconds(durationMs)}"`;
  const inner = [
    ...(outcome === undefined ? [] : [outcomeElement(outcome)]),
    ...(output.length === 0 ? [] : [`<system-out>${output.map(content).join('\n')}</system-out>`]),
  ].map((element) => `      ${element}`);
  return inner.length === 0 ? [`${head}/>`] : [`${head}>`, ...inner, '    </testcase>'];
}

function outcomeElement(outcome: JunitOutcome): string {
  const head = `<${outcome.element} message="${attribute(outcome.message)}"`;
  if (outcome.element === 'skipped') return `${head}/>`;
  const { element, type, body } = outcome;
  return `${head} type="${attribute(type)}">${body.map(content).join('\n')}</${element}>`;
}

function seconds(milliseconds: number): string {
  return (milliseconds / 1_000).toFixed(3);
}

/** XML 1.0 cannot hold control characters at all, so they are spelled out, as on a terminal. */
function content(text: string): string {
  return sanitize(text)
    .replaceAll(/[\ufffe\uffff]/g, '?')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

function attribute(text: string): string {
  return content(text).replaceAll('"', '&quot;');
}
