// Formats a large JSON document without building it as one string. The results of a long run take
// tens of megabytes, and its traces can exceed the maximum length of a string.

const CHUNK_LENGTH = 32 * 1024;
/** The elements of an array this long are assumed to be small, and are formatted in one piece. */
const LONG_ARRAY = 32;

/** The chunks add up to `JSON.stringify(value, null, 2)` and a newline. None ends inside a string. */
export function writeJsonChunks(value: unknown, write: (chunk: string) => void): void {
  let chunk = '';
  format(value, '\n', (text) => {
    if (chunk.length >= CHUNK_LENGTH) {
      write(chunk);
      chunk = '';
    }
    chunk += text;
  });
  write(`${chunk}\n`);
}

/** `newline` includes the indentation of the value's own line. */
function format(value: unknown, newline: string, add: (text: string) => void): void {
  if (!isContainer(value)) {
    add(whole(value, newline) ?? 'null');
    return;
  }
  const isArray = Array.isArray(value);
  const [open, close] = isArray ? '[]' : '{}';
  const inner = `${newline}  `;
  let isEmpty = true;
  for (const [name, member] of isArray ? value.entries() : Object.entries(value)) {
    const descends = isContainer(member) && !(isArray && value.length >= LONG_ARRAY);
    const text = descends ? '' : whole(member, inner);
    if (text === undefined && !isArray) continue;
    const label = isArray ? '' : `${JSON.stringify(name)}: `;
    add(`${isEmpty ? open : ','}${inner}${label}${text ?? 'null'}`);
    if (descends) format(member, inner, add);
    isEmpty = false;
  }
  add(`${isEmpty ? open : newline}${close}`);
}

/** Undefined for a value that JSON omits. */
function whole(value: unknown, newline: string): string | undefined {
  return JSON.stringify(value, null, 2)?.replaceAll('\n', newline);
}

function isContainer(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || 'toJSON' in value) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}
