// Texts after flags, and what they mean.

import { parseDuration } from '../base/duration.ts';
import { hintFor } from '../base/suggest.ts';
import { formatNumber } from '../base/text.ts';
import type { Parsed } from './command.ts';

type Parser<T> = (text: string) => Parsed<T>;

/** Nothing runs for longer than a day. */
const DURATION_MS_MAX = 24 * 3_600_000;

export function anyText(text: string): Parsed<string> {
  if (text === '')
    return { ok: false, problem: 'is empty', hint: 'pass a value, or omit the option' };
  return { ok: true, value: text };
}

/** A whole number from `minimum` to `maximum`, in decimal digits. */
export function wholeNumber(minimum: number, maximum: number): Parser<number> {
  return (text) => {
    const value = Number(text);
    const isWhole = /^\d+$/.test(text) && Number.isSafeInteger(value);
    if (isWhole && value >= minimum && value <= maximum) return { ok: true, value };
    const range = `from ${formatNumber(minimum)} to ${formatNumber(maximum)}`;
    const problem = isWhole ? 'is out of range' : 'is not a whole number';
    return { ok: false, problem, hint: `expected a whole number ${range}` };
  };
}

/** Milliseconds, from a text such as `500ms`, `30s`, `2m`; at least one. */
export function duration(text: string): Parsed<number> {
  const value = parseDuration(text);
  if (value !== null && value >= 1 && value <= DURATION_MS_MAX) return { ok: true, value };
  const problem = value === null ? 'is not a valid duration' : 'is out of range';
  return {
    ok: false,
    problem,
    hint: 'expected a duration from 1ms to 24h, such as 500ms, 30s or 2m',
  };
}

/** Milliseconds since the start of a run. */
export function timeInRun(text: string): Parsed<number> {
  const value = parseDuration(text);
  if (value !== null) return { ok: true, value };
  const hint = 'expected a time since the start of the run, such as 0s, 5400.25s, 90m or 1.5h';
  return { ok: false, problem: 'is not a valid time', hint };
}

/** Operations per second; null for `unlimited`. */
export function rate(text: string): Parsed<number | null> {
  if (text === 'unlimited') return { ok: true, value: null };
  const value = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && value <= 1_000_000) return { ok: true, value };
  return {
    ok: false,
    problem: 'is not a valid rate',
    hint: 'expected operations per second, from 0 to 1,000,000, or unlimited',
  };
}

/** `total`, or a part of 1. */
export function availability(text: string): Parsed<number> {
  if (text === 'total') return { ok: true, value: 1 };
  const value = Number(text);
  if (/^[01]?\.?\d*$/.test(text) && text !== '' && value <= 1) return { ok: true, value };
  return {
    ok: false,
    problem: 'is not a valid fraction',
    hint: 'expected total, or a number from 0 to 1 such as 0.99',
  };
}

export function oneOf<T extends string>(choices: readonly T[]): Parser<T> {
  return (text) => {
    const value = choices.find((choice) => choice === text);
    if (value !== undefined) return { ok: true, value };
    return { ok: false, problem: 'is not a valid value', hint: hintFor(text, choices) };
  };
}

/** `a,b,c`: each once. Names are looked up later, where it is known what there is. */
export const names = (text: string): Parsed<readonly string[]> => eachOnce(text.split(','));

/** As `names`; a comma between brackets parts nothing: `quantile(0.99, a_seconds) > 1,up < 1`. */
export const rules = (text: string): Parsed<readonly string[]> =>
  eachOnce(text.split(/,(?![^()]*\))/));

function eachOnce(parts: readonly string[]): Parsed<readonly string[]> {
  const value = parts.map((name) => name.trim());
  if (value.some((name) => name === '')) {
    return {
      ok: false,
      problem: 'contains an empty name',
      hint: 'separate names with a single comma',
    };
  }
  const twice = value.find((name, position) => value.indexOf(name) !== position);
  if (twice === undefined) return { ok: true, value };
  return { ok: false, problem: `lists ${twice} twice`, hint: 'list each name once' };
}
