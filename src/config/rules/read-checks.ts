// Reads `checks`. The values have passed the schema.

import type { Rule } from '../../../checkers/rules/rule.ts';
import { METHODS, targetOf } from '../../clients/mapping/http-mapping.ts';
import { type Observe, observeRows, observeVerdict } from '../../clients/rules/observe.ts';
import type { PageSettings } from '../../clients/rules/pages.ts';
import type { Step } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { SystemContext } from '../steps/context.ts';
import type { StepDefinition } from '../steps/definition.ts';
import { readSelector } from '../steps/read-selector.ts';
import { capturedBy, neededMs, readFlow } from '../steps/read-step.ts';
import type { CheckDefinition } from './definition.ts';
import { checkName, durationOf } from './fields.ts';
import type { ReadAction } from './read-actions.ts';
import { readCondition } from './read-condition.ts';

export interface ReadCheck {
  readonly rule: Rule;
  readonly steps: readonly Step[];
  readonly observe: Observe;
  /** The time that an observation has even if `--op-timeout` is shorter. */
  readonly timeoutMs: number;
  /** Where it is defined. */
  readonly at: LocatedValue;
}

const EVERY_MS = 1_000;
const WITHIN_MS = 15_000;
/** BullMQ needs up to 90 s for a stalled job: its lock lasts 30 s, and two scans must miss it. */
const LATE_MS = 100_000;
const PAGED_MS = 10_000;
/** The names of Ordeal's own results in a run. */
const RESERVED = ['stats', 'inside', 'liveness', 'availability'];
const PAGE_NAMES = ['cursor', 'page', 'offset'];

/** Throws an `InputError` with the position. */
export function readCheck(
  at: LocatedValue,
  actions: readonly ReadAction[],
  context: SystemContext,
): ReadCheck {
  const { noRows, every, within } = at.value as CheckDefinition;
  checkName(at, RESERVED);
  if (noRows === 'eventually' && every !== undefined) {
    throw at.problem(
      `${at.key}: every cannot be combined with noRows: eventually`,
      'use noRows: always, or remove every',
    );
  }
  const steps = readFlow(at, {
    ...context,
    role: 'check',
    expectsNoRows: noRows !== undefined,
    names: [...context.names, ...PAGE_NAMES],
  });
  const last = steps.at(-1) as Step;
  const rule: Rule = {
    name: at.key,
    condition: readCondition(at, actions, last.isUserCode === true),
    everyMs: durationOf(at.field('every')) ?? (noRows === 'always' ? EVERY_MS : null),
    withinMs: durationOf(at.field('within')) ?? WITHIN_MS,
    ...(within === undefined && every === undefined && noRows !== 'always' && { lateMs: LATE_MS }),
    watchMs: durationOf(at.field('watch')) ?? 0,
  };
  if (rule.condition.kind === 'passes') {
    refuse(at, ['value', 'next', 'firstPage', 'absent'], 'without a condition');
    return { rule, steps, observe: observeVerdict(steps), timeoutMs: neededMs(steps), at };
  }
  refuse(last.at, ['fail'], 'in an observation of rows');
  const captured = [...context.names, ...(context.sessionNames ?? []), ...capturedBy(steps)];
  const settings = readPageSettings(
    at,
    rule,
    last,
    PAGE_NAMES.filter((name) => !captured.includes(name)),
  );
  const isPaged = settings.next !== null || settings.uses.length > 0;
  if (isPaged && !settings.followsLinks) {
    const hint = 'remove every, or query the database';
    throw at.problem(
      `${at.key}: every needs one snapshot, but the list changes between its pages`,
      hint,
    );
  }
  // In text, only the matches show whether a page is empty.
  const isText = settings.value !== null && settings.value.path == null;
  if (
    noRows !== undefined &&
    isText &&
    settings.uses.length > 0 &&
    !settings.uses.includes('cursor')
  ) {
    throw at.problem(
      `${at.key}: noRows would stop at the first page without a match`,
      'follow the link to the next page with next, instead of {page} or {offset}',
    );
  }
  const timeoutMs = Math.max(neededMs(steps), isPaged ? PAGED_MS : 0);
  return { rule, steps, observe: observeRows(steps, settings), timeoutMs, at };
}

function readPageSettings(
  at: LocatedValue,
  { condition, everyMs }: Rule,
  last: Step,
  names: readonly string[],
): PageSettings {
  const { firstPage = null, absent = [] } = at.value as CheckDefinition;
  const [value, next] = [at.field('value'), at.field('next')];
  const isHttp = METHODS.some((method) => last.at.field(method) !== null);
  const uses = isHttp ? names.filter((name) => last.uses.includes(name)) : [];
  if (!isHttp) refuse(at, ['next'], 'without an HTTP request');
  if (!uses.includes('page')) refuse(at, ['firstPage'], 'without {page}');
  if (uses.includes('cursor') && next === null) {
    throw at.problem(
      `${at.key}: {cursor} needs next`,
      'set next to the path of the cursor in the response',
    );
  }
  const parameter = /[?&]([^&=]+)=\{cursor\}(&|$)/.exec(
    targetOf(last.at.value as StepDefinition).path,
  )?.[1];
  return {
    value: value && readSelector(value),
    next: next && readSelector(next),
    isSum: condition.kind === 'sum' || condition.kind === 'change',
    absent: [absent].flat(),
    checksBody: [last.at.field('ok')?.value].flat().every(testsBody),
    uses,
    firstPage,
    cursorParameter: uses.includes('cursor') ? (parameter ?? null) : null,
    followsLinks: everyMs === null || condition.kind === 'noRows',
    hasServerIds: !('action' in condition) || condition.by !== undefined,
  };
}

function testsBody(condition: unknown): boolean {
  return Object.keys(condition ?? {}).some((key) => key === 'contains' || key.startsWith('$'));
}

function refuse(at: LocatedValue, names: readonly string[], where: string): void {
  const [field] = names.flatMap((name) => at.field(name) ?? []);
  if (field !== undefined) throw field.problem(`${field.key} cannot be used ${where}`, 'remove it');
}
