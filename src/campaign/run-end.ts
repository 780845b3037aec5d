// What a run, or what it threw, comes to for a campaign.

import { CapabilityError, messageOf } from '../base/errors.ts';
import type { Json } from '../base/json.ts';
import { stackOf } from '../base/stack.ts';
import { expectedError } from '../base/system-error.ts';
import { clip } from '../base/text.ts';
import { sightingsOf } from '../coverage/sightings.ts';
import { violationsOf } from '../run/signature.ts';
import type { RunResults } from '../run/types.ts';
import { coverageLimits } from '../sweep/coverage-limits.ts';
import { findingsOf } from '../sweep/list-findings.ts';
import { otherReasonsOf } from '../sweep/other-reasons.ts';
import { isResumable } from '../sweep/resumable.ts';
import type { SweepResults } from '../sweep/types.ts';
import { nondeterminismOf } from '../verdict/run-facts.ts';
import { type RunEnd, SweepDoubt } from './types.ts';

/**
 * Texts of anomalies and errors are cut here: a journal line is for a table, the run's folder has
 * the rest.
 */
const TEXT_MAX = 500;

export function endOfResults(results: RunResults): RunEnd {
  const [first = null, ...rest] = violationsOf(results);
  const others = rest.map(({ signature, summary }) => ({
    signature,
    summary: clip(summary, TEXT_MAX),
  }));
  const text = clip(first?.summary ?? results.doubts[0]?.text ?? '', TEXT_MAX);
  const otherReasons = results.verdict === 'unknown' ? reasonsOf(results).slice(1) : [];
  const warnings = (results.warnings ?? []).map((each) => ({
    ...each,
    text: clip(each.text, TEXT_MAX),
  }));
  const nondeterminism = nondeterminismOf(results);
  return {
    kind: 'judged',
    verdict: results.verdict,
    signature: first?.signature ?? null,
    ...(others.length === 0 ? {} : { others }),
    text: first === null || nondeterminism === undefined ? text : `${text} (${nondeterminism})`,
    doubts: [...new Set(results.doubts.map(({ code }) => code))],
    ...(otherReasons.length === 0 ? {} : { otherReasons }),
    ...(warnings.length === 0 ? {} : { warnings }),
    operations: results.operations.invoked,
    latencyMs: latencyOf(results),
    sightings: sightingsOf(results),
  };
}

/** The first reason of each code. */
function reasonsOf({ doubts }: RunResults): readonly string[] {
  const reasons = new Map<string, string>();
  for (const { code, text } of doubts) {
    if (!reasons.has(code)) reasons.set(code, `${code}: ${clip(text, TEXT_MAX)}`);
  }
  return [...reasons.values()];
}

export function endOfSweep(results: SweepResults): RunEnd & { readonly kind: 'judged' } {
  const { verdict, violations, reasons } = results;
  const [first, ...others] = violations.map(({ signature, text }) => ({
    signature,
    summary: clip(text, TEXT_MAX),
  }));
  const findings = findingsOf(results).map(({ kind, signature, text }) => ({
    kind,
    signature,
    text: clip(text, TEXT_MAX),
  }));
  const [gap] = otherReasonsOf(results);
  const doubt = gap === undefined ? SweepDoubt.untested : SweepDoubt.inconclusive;
  const doubts = reasons.length === 0 ? [] : [doubt];
  const limits = coverageLimits(results);
  // Reporters show one text for each code.
  const warnings = [...new Set(limits.map(({ code }) => code))].map((code) => ({
    code,
    text: limits.flatMap((each) => (each.code === code ? each.text : [])).join('; '),
  }));
  return {
    kind: 'judged',
    verdict,
    signature: first?.signature ?? null,
    ...(others.length === 0 ? {} : { others }),
    ...(findings.length === 0 ? {} : { findings }),
    text: first?.summary ?? clip(gap ?? reasons[0] ?? '', TEXT_MAX),
    doubts: isResumable(results) ? [SweepDoubt.unfinished] : doubts,
    ...(warnings.length === 0 ? {} : { warnings }),
    operations: 0,
    latencyMs: null,
  };
}

/** A failure of the harness, or a refusal. Never throws. */
export function endOfError(error: unknown): RunEnd {
  if (error instanceof CapabilityError)
    return { kind: 'refused', text: clip(error.message, TEXT_MAX) };
  const text = clip(messageOf(error), TEXT_MAX);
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
