// Durations and sizes as Compose files have them: `1m30s`, `512m`.

const UNITS_MS: Readonly<Record<string, number>> = {
  ...{ us: 0.001, ms: 1, s: 1_000, m: 60_000, h: 3_600_000 },
};
const UNITS_BYTES: Readonly<Record<string, number>> = {
  ...{ b: 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 },
};

/** Milliseconds; null where it is no duration. */
export function readDuration(text: string): number | null {
  if (!/^(\d+(\.\d+)?(us|ms|s|m|h))+$/.test(text)) return null;
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(us|ms|s|m|h)/g)];
  return parts.reduce(
    (sum, [, amount, unit = 's']) => sum + Number(amount) * (UNITS_MS[unit] ?? 0),
    0,
  );
}

/** Bytes; null where it is no size. */
export function readSize(text: string): number | null {
  const [, amount, unit = 'b'] = /^(\d+(?:\.\d+)?)\s*([bkmg])?b?$/i.exec(text) ?? [];
  if (amount === undefined) return null;
  return Math.round(Number(amount) * (UNITS_BYTES[unit.toLowerCase()] ?? 1));
}
