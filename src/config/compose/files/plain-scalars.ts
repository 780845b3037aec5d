// The text that Compose makes of an unquoted YAML scalar. Its parser reads numbers and dates by
// rules of its own and prints them as Go does: `010` becomes `8`, and `1.50` becomes `1.5`.

const INTEGER = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i;
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i;
const TIMESTAMP =
  /^(\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01]))(?:T(\d\d:\d\d:\d\d)Z| (\d\d:\d\d:\d\d))?$/;

export function plainScalarText(source: string): string {
  if (/^(True|TRUE|False|FALSE)$/.test(source)) return source.toLowerCase();
  if (!/^[-+.\d]/.test(source) || source === '-0') return source;
  const [, date, zoned, local] = TIMESTAMP.exec(source) ?? [];
  if (date !== undefined) {
    return `${date} ${zoned ?? local ?? '00:00:00'} +0000 UTC`;
  }
  const digits = source.replaceAll('_', '');
  return integerText(digits) ?? floatText(digits) ?? source;
}

function integerText(digits: string): string | null {
  const [, sign, magnitude] = INTEGER.exec(digits) ?? [];
  if (magnitude === undefined) return null;
  const value = BigInt(magnitude.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return value >= -(2n ** 63n) && value < 2n ** 64n ? String(value) : null;
}

function floatText(digits: string): string | null {
  const value = Number(digits);
  if (!FLOAT.test(digits) || !Number.isFinite(value)) return null;
  const size = Math.abs(value);
  if (size === 0 || (size >= 1e-4 && size < 1e6)) return String(value);
  return value.toExponential().replace(/(?<=e[-+])\d$/, '0$&');
}
