// Processes of other tools may have names. Inside they are numbers, so that a million of them are a
// typed array; here names become numbers on the way in, and numbers become names again in whatever
// is told about them.

/** Names are numbered from here on; a process whose number is as large is one with a name. */
const FIRST = 2 ** 30;
const MENTION = /\bprocess (\d{10,})\b/g;

/** Names by process number. Line breaks are escaped, so that a name cannot start an output line. */
export type ProcessNames = ReadonlyMap<number, string>;

/** Whether a process that a file calls by a number is treated as one with a name. */
export function hasName(process: number): boolean {
  return process < 0 || process >= FIRST;
}

export class ProcessNumbers {
  readonly names = new Map<number, string>();
  readonly #numbers = new Map<string, number>();

  /** The number of a process, from what a file calls it. */
  of(process: string | number): number {
    if (typeof process === 'number' && !hasName(process)) return process;
    const name = String(process);
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    const number = FIRST + this.names.size;
    this.#numbers.set(name, number);
    this.names.set(
      number,
      name.replace(/[\n\r]/g, (end) => (end === '\n' ? '\\n' : '\\r')),
    );
    return number;
  }
}

/**
 * `data`, which is plain, with the names of processes in the place of their numbers: in texts that
 * speak of a process, and in fields that are called so.
 */
export function withProcessNames<T>(data: T, names: ProcessNames): T {
  return names.size === 0 ? data : (named(data, names) as T);
}

function named(data: unknown, names: ProcessNames): unknown {
  if (typeof data === 'string') {
    return data.replace(MENTION, (text, digits) => {
      const name = names.get(Number(digits));
      return name === undefined ? text : `process ${name}`;
    });
  }
  if (Array.isArray(data)) return data.map((item) => named(item, names));
  if (typeof data !== 'object' || data === null) return data;
  const fields = Object.entries(data).map(([field, value]) => {
    const name = field === 'process' ? names.get(value as number) : undefined;
    return [field, name ?? named(value, names)] as const;
  });
  return Object.fromEntries(fields);
}
