// Damages the files of a stored run, one mistake at a time: what a bad disk, an editor or another
// version may leave. The same stream of draws gives the same damage.

import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Json, JsonObject } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';

/** Values that are seldom what a field should hold. */
const strangers: readonly Json[] = [
  ...[null, true, false, 0, -1, 1.5, 7, 1e6, 1e15, 1e300, '', 'x', '__proto__', 'n1'],
  ...[[], [null], {}, { kind: 'x' }, 'x'.repeat(5_000), '\u001b[2J', '2026-01-01'],
];

/** Changes one thing in the folder. Returns what, in a few words. */
export function damageRun(directory: string, random: Random): string {
  const path = random.pick(filesBelow(directory));
  const name = relative(directory, path);
  if (random.chance(1, 6)) return `${name}: ${damageBytes(path, random)}`;
  const text = readFileSync(path, 'utf8');
  if (path.endsWith('.json')) {
    const [value, what] = damageJson(JSON.parse(text) as Json, random);
    writeFileSync(path, JSON.stringify(value, null, 2));
    return `${name}: ${what}`;
  }
  const lines = text.split('\n').slice(0, -1);
  if (lines.length === 0) return `${name}: ${damageBytes(path, random)}`;
  const what = damageLines(lines, random);
  writeFileSync(path, lines.map((line) => `${line}\n`).join(''));
  return `${name}: ${what}`;
}

/** What is read of a run: everything but its page. */
function filesBelow(directory: string): string[] {
  return readdirSync(directory, { withFileTypes: true })
    .flatMap((entry) => {
      const path = join(directory, entry.name);
      if (entry.isDirectory()) return filesBelow(path);
      return entry.isFile() && !path.endsWith('.html') ? [path] : [];
    })
    .sort();
}

function damageBytes(path: string, random: Random): string {
  const { size } = statSync(path);
  const at = random.int(Math.max(1, size));
  const bytes = readFileSync(path);
  switch (random.int(6)) {
    case 0:
      rmSync(path);
      return 'removed';
    case 1:
      rmSync(path);
      mkdirSync(path);
      return 'a folder';
    case 2:
      writeFileSync(path, '');
      return 'emptied';
    case 3:
      writeFileSync(path, bytes.subarray(0, at));
      return `cut off at ${at}`;
    case 4:
      writeFileSync(path, Buffer.concat([bytes, Buffer.from('{"x":')]));
      return 'something appended';
    default:
      bytes[at] = (bytes[at] ?? 0) ^ (1 << random.int(8));
      writeFileSync(path, bytes);
      return `a bit flipped at ${at}`;
  }
}

function damageLines(lines: string[], random: Random): string {
  const at = random.int(lines.length);
  const line = lines[at] ?? '';
  switch (random.int(5)) {
    case 0:
      lines.splice(at, 1);
      return `line ${at + 1} removed`;
    case 1:
      lines.splice(at, 0, line);
      return `line ${at + 1} twice`;
    default: {
      const [value, what] = damageJson(JSON.parse(line) as Json, random);
      lines[at] = JSON.stringify(value);
      return `line ${at + 1}: ${what}`;
    }
  }
}

/** The value with one thing changed, and where. */
export function damageJson(value: Json, random: Random): readonly [Json, string] {
  const isList = Array.isArray(value);
  const names = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  // Going down more often than not lets every depth have its share.
  if (names.length === 0 || random.chance(1, 8)) {
    const stranger = random.pick(strangers);
    return [stranger, `is ${JSON.stringify(stranger).slice(0, 40)}`];
  }
  const name = random.pick(names);
  const fields = value as JsonObject;
  if (random.chance(1, 8)) {
    const rest = Object.entries(fields).filter(([each]) => each !== name);
    return [isList ? rest.map(([, each]) => each) : Object.fromEntries(rest), `${name} removed`];
  }
  const [inner, what] = damageJson(fields[name] as Json, random);
  const changed = isList
    ? value.map((each, index) => (String(index) === name ? inner : each))
    : { ...fields, [name]: inner };
  return [changed as Json, `${name}/${what}`];
}
