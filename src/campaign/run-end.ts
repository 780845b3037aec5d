// Converts results and errors to the format of a campaign's journal, and back to an outcome.

import { CapabilityError, HookError, messageOf } from '../base/errors.ts';
import { expectedError } from '../base/host/system-error.ts';
import type { Json } from '../base/json.ts';
import { stackOf } from '../base/stack.ts';
import { clip } from '../base/text.ts';
import { sightingsOf } from '../coverage/sightings.ts';
import type { RunResults } from '../results/run.ts';
import { violationsOf } from '../run/findings/signature.ts';
import { findingOf, outcomeOfRun } from '../run/judging/outcome.ts';
import { outcomeOfSweep } from '../sweep/outcome.ts';
import { isResumable } from '../sweep/stored/resumable.ts';
import type { SweepResults } from '../sweep/types.ts';
import { codedText, firstOfEachCode } from '../verdict/coded-text.ts';
import { endingOfCodes, isGapCode, sweepCodes } from '../verdict/journal-codes.ts';
import {
  type Finding,
  findingsOf,
  type Gap,
  idOf,
  keysOf,
  merge,
  mergeRepeated,
  noBetterThan,
  nondeterminismOfFinding,
  type Outcome,
} from '../verdict/outcome.ts';
import { nondeterminismOf } from '../verdict/run-facts.ts';
import { hasUncoveredLevel } from '../verdict/untested/levels.ts';
import { sortReasons } from '../verdict/weight.ts';
import { HOOK_CODE } from './hook-mistake.ts';
import type { RunEnd } from './types.ts';

/**
 * Texts of anomalies and errors are cut here: a journal line is for a table, the run's folder has
 * the rest.
 */
const TEXT_MAX = 500;

export function endOfResults(results: RunResults): RunEnd & { readonly kind: 'judged' } {
  const [first = null, ...rest] = violationsOf(results);
  const others = rest.map(({ signature, summary }) => ({
    signature,
    summary: clip(summary, TEXT_MAX),
  }));
  const text = clip(first?.summary ?? results.doubts[0]?.text ?? '', TEXT_MAX);
  const otherReasons = results.verdict === 'unknown' ? codedReasons(results.doubts).slice(1) : [];
  const outcome = outcomeOfRun(results);
  const [warnings, findings] = [outcome.limits.map(clipped), outcome.otherFindings.map(clipped)];
  return {
    kind: 'judged',
    verdict: results.verdict,
    signature: first?.signature ?? null,
    ...(others.length === 0 ? {} : { others }),
    ...storedViolations(outcome),
    text: first === null ? text : withNote(text, nondeterminismOf(results)),
    doubts: [...new Set(results.doubts.map(({ code }) => code))],
    ...(findings.length === 0 ? {} : { findings }),
    ...storedGaps(outcome),
    ...(!outcome.isWhole && { isPartial: true }),
    ...(otherReasons.length === 0 ? {} : { otherReasons }),
    ...(warnings.length === 0 ? {} : { warnings }),
    operations: results.operations.invoked,
    latencyMs: latencyOf(results),
    sightings: sightingsOf(results),
  };
}

function withNote(text: string, note: string | undefined): string {
  return note === undefined ? text : `${text} (${note})`;
}

/** A campaign reports no gaps beside a violation, so the violation's text names nondeterminism. */
function storedFindings(findings: readonly Finding[], outcome: Outcome): readonly Finding[] {
  return findings.map(clipped).map(({ damage, ...finding }) => ({
    ...finding,
    text: withNote(finding.text, nondeterminismOfFinding(finding, outcome)),
  }));
}

function clipped<T extends { readonly text: string }>(item: T): T {
  return { ...item, text: clip(item.text, TEXT_MAX) };
}

/** Empty if `signature` and `others` have all that the gate needs. */
export function storedViolations(outcome: Outcome): { readonly violations?: readonly Finding[] } {
  const violations = storedFindings(merge([outcome]).violations, outcome);
  return violations.some(({ id, faultKinds }) => id ?? faultKinds) ? { violations } : {};
}

/** Without a violation, no entry can accept a gap, so its code is enough. */
function storedGaps(outcome: Outcome): { readonly gaps?: readonly Gap[] } {
  const { violations, gaps } = merge([outcome]);
  return violations.length > 0 && gaps.length > 0 ? { gaps: gaps.map(clipped) } : {};
}

/** The first reason of each code. */
function codedReasons(reasons: readonly Gap[]): readonly string[] {
  return firstOfEachCode(reasons).map(clipped).map(codedText);
}

export function endOfSweep(results: SweepResults): RunEnd & { readonly kind: 'judged' } {
  const { verdict, violations, reasons } = results;
  const [first, ...others] = violations.map(({ signature, text }) => ({
    signature,
    summary: clip(text, TEXT_MAX),
  }));
  const outcome = outcomeOfSweep(results);
  const findings = storedFindings(findingsOf(outcome), outcome);
  const { gaps, limits } = outcome;
  const codes = sweepCodes(outcome, isResumable(results));
  const [gap] = gaps;
  // A sweep is listed under its own code, so the text has that of its first reason.
  const reason = gap && (codes.includes(gap.code) ? gap.text : codedText(gap));
  const otherReasons = verdict === 'unknown' ? codedReasons(gaps).slice(1) : [];
  const recoveries = (results.failedRecoveries ?? []).map((text) => ({
    code: 'no-recovery',
    text,
  }));
  const warnings = [...recoveries, ...limits].map(clipped);
  return {
    kind: 'judged',
    verdict,
    signature: first?.signature ?? null,
    ...(others.length === 0 ? {} : { others }),
    ...(findings.length === 0 ? {} : { findings }),
    text: first?.summary ?? clip(reason ?? reasons[0] ?? '', TEXT_MAX),
    doubts: codes,
    ...(otherReasons.length > 0 && { otherReasons }),
    ...(outcome.hasRaces && { hasRaces: true }),
    ...storedGaps(outcome),
    ...(!outcome.isWhole && { isPartial: true }),
    ...(warnings.length === 0 ? {} : { warnings }),
    operations: 0,
    latencyMs: null,
  };
}

/** For the merged trials of a regression test. */
export function endOfOutcome(outcome: Outcome): RunEnd {
  const [first] = outcome.violations;
  const findings = storedFindings(findingsOf(outcome), outcome);
  const gaps = sortReasons(outcome.gaps);
  const telling = first ?? gaps[0] ?? findings[0];
  const codes = new Set(gaps.map(({ code }) => code));
  const otherReasons = first ? [] : codedReasons(gaps).slice(1);
  return {
    kind: 'judged',
    verdict: first ? 'invalid' : telling ? 'unknown' : 'valid',
    signature: first?.signature ?? null,
    ...(findings.length === 0 ? {} : { findings }),
    text: clip(telling?.text ?? '', TEXT_MAX),
    doubts: [...codes, ...(outcome.ending === 'interrupted' ? [outcome.ending] : [])],
    ...(otherReasons.length > 0 && { otherReasons }),
    ...storedGaps(outcome),
    ...(!outcome.isWhole && { isPartial: true }),
    ...(outcome.limits.length > 0 && { warnings: outcome.limits.map(clipped) }),
    operations: 0,
    latencyMs: null,
  };
}

export function outcomeOfEnd(end: RunEnd & { readonly kind: 'judged' }): Outcome {
  const { verdict, signature, text, others = [], findings = [], doubts, warnings = [] } = end;
  const first = { signature: signature ?? 'unnamed', summary: text };
  const listed = findings.filter(({ kind }) => kind === 'violation');
  const summarized =
    verdict === 'invalid' ? (end.violations ?? [first, ...others].map(findingOf)) : [];
  // Only the findings of a sweep name their actions.
  const violations = listed.length > 0 ? listed : summarized;
  const signatures = violations.map(idOf);
  const gaps =
    end.gaps ??
    doubts.filter(isGapCode).map((code) => ({
      code,
      signatures,
      text: verdict === 'invalid' ? code : textOf(code, end),
    }));
  const outcome = {
    violations,
    otherFindings: findings.filter(({ kind }) => kind !== 'violation'),
    gaps,
    limits: warnings,
    // Before version 0.5, only the warning recorded that a level was left out.
    isWhole: !end.isPartial && !hasUncoveredLevel(warnings),
    ...(end.hasRaces && { hasRaces: end.hasRaces }),
    ending: endingOfCodes(doubts),
  };
  return noBetterThan(verdict, outcome, text);
}

/** The gate sorts the reasons, so each needs its own text. */
function textOf(
  code: string,
  { text, otherReasons }: RunEnd & { readonly kind: 'judged' },
): string {
  const prefix = codedText({ code, text: '' });
  return otherReasons?.find((each) => each.startsWith(prefix))?.slice(prefix.length) ?? text;
}

/** The end of a stored run, with the results that only its earlier run in a hunt had. */
export function withHunted(results: RunResults, hunted: Outcome | undefined): RunEnd {
  const end = endOfResults(results);
  if (hunted === undefined) return end;
  const stored = outcomeOfRun(results);
  const both = mergeRepeated(hunted, stored);
  if (keysOf(both).every((key) => keysOf(stored).includes(key))) return end;
  const [first, ...others] = storedFindings(both.violations, both);
  return {
    ...end,
    verdict: first === undefined ? 'unknown' : 'invalid',
    signature: first?.signature ?? null,
    others: others.map(({ signature, text }) => ({ signature, summary: text })),
    text: first?.text ?? (end.text || clip(both.gaps[0]?.text ?? '', TEXT_MAX)),
    doubts: [...new Set(both.gaps.map(({ code }) => code))],
    ...storedViolations(both),
    findings: both.otherFindings.map(clipped),
    ...storedGaps(both),
  };
}

/** A failure of the harness, or a refusal. Never throws. */
export function endOfError(error: unknown): RunEnd {
  if (error instanceof CapabilityError)
    return { kind: 'refused', text: clip(error.message, TEXT_MAX) };
  const text = clip(messageOf(error), TEXT_MAX);
  if (error instanceof HookError) return { kind: 'harness', code: HOOK_CODE, text, site: null };
  const expected = expectedError(error);
  if (expected !== null) return { kind: 'harness', code: expected.code, text, site: null };
  return { kind: 'harness', code: 'bug', text, site: siteOf(error) };
}

/** `run.ts:104`, from the first line of the stack that names a file of ours. */
function siteOf(error: unknown): string | null {
  const lines = stackOf(error).filter((line) => !line.includes('node:internal'));
  return /([\w.-]+\.m?[jt]s:\d+):\d+\)?$/m.exec(lines.join('\n'))?.[1] ?? null;
}

function latencyOf(results: RunResults): { readonly p50: number; readonly p99: number } | null {
  const overall = member(results.checkers['stats']?.statistics ?? null, 'overall');
  const latency = member(overall, 'latencyMs');
  const [p50, p99] = [member(latency, 'p50'), member(latency, 'p99')];
  return typeof p50 === 'number' && typeof p99 === 'number' ? { p50, p99 } : null;
}

function member(json: Json, name: string): Json {
  if (json === null || typeof json !== 'object' || Array.isArray(json)) return null;
  return (json as { readonly [name: string]: Json })[name] ?? null;
}
