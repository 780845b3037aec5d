// Durations and sizes as Compose files have them: `1m30s`, `512m`.

import type { ComposeValue } from '../files/compose-value.ts';

const UNITS_MS: Readonly<Record<string, number>> = {
  us: 0.001,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
};
const SIZE_UNITS = ['', 'k', 'm', 'g', 't'];

/** In milliseconds. Throws an `InputError`. */
export function durationOf(at: ComposeValue): number {
  const text = at.text();
  if (!/^(0|(\d+(\.\d+)?(us|ms|s|m|h))+)$/.test(text)) throw at.invalid('a duration such as 1m30s');
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(us|ms|s|m|h)/g)];
  return parts.reduce(
    (sum, [, amount, unit = 's']) => sum + Number(amount) * (UNITS_MS[unit] ?? 0),
    0,
  );
}

/** In bytes. Throws an `InputError`. */
export function sizeOf(at: ComposeValue): number {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])(?:i?b)?|b)?$/i.exec(at.text()) ?? [];
  if (amount === undefined) throw at.invalid('a size such as 512m');
  return Math.floor(Number(amount) * 1024 ** SIZE_UNITS.indexOf(unit.toLowerCase()));
}
