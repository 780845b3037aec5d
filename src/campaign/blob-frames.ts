// A blob as lines of text, for engines that hand over nothing of a task but its log: compressed, in
// lines that no log driver cuts, numbered, so that what is missing is seen.

import { InputError, messageOf } from '../base/errors.ts';
import { gunzip, gzip } from '../base/input/gzip.ts';
import { LIMITS, RefusedInputError } from '../base/input/limits.ts';
import { decodeText } from '../base/input/read-file.ts';

const MARK = 'ordeal-blob';
/** Docker's log drivers cut lines at 16 KiB. */
const LINE_MAX = 8_000;

/** `ordeal-blob 1/3 H4sI…`. */
export function frameBlob(text: string, mark: string = MARK): readonly string[] {
  const packed = gzip(Buffer.from(text, 'utf8')).toString('base64');
  const total = Math.ceil(packed.length / LINE_MAX);
  return Array.from({ length: total }, (_, index) => {
    const part = packed.slice(index * LINE_MAX, (index + 1) * LINE_MAX);
    return `${mark} ${index + 1}/${total} ${part}`;
  });
}

/** The text of the only blob in a log that holds other lines as well; null where it holds none. */
export function unframeBlob(log: string, name: string, mark: string = MARK): string | null {
  const [first] = unframeBlobs(log, name, mark);
  return first ?? null;
}

/**
 * The texts of all blobs in a log. What stands before the mark in a line tells blobs of several
 * tasks apart, as `kubectl logs --prefix` has it. Throws an `InputError` where parts are missing.
 */
export function* unframeBlobs(log: string, name: string, mark: string = MARK): Generator<string> {
  const tasks = new Map<string, { total: number; readonly parts: Map<number, string> }>();
  const frame = new RegExp(`${mark} (\\d+)/(\\d+) ([A-Za-z0-9+/=]+)[^\\S\\n]*(?=\\n|$)`, 'g');
  for (const { 1: index, 2: of, 3: part = '', index: offset } of log.matchAll(frame)) {
    const task = log.slice(log.lastIndexOf('\n', offset) + 1, offset);
    const entry = tasks.get(task) ?? { total: Number(of), parts: new Map<number, string>() };
    entry.parts.set(Number(index), part);
    tasks.set(task, entry);
  }
  for (const [task, { total, parts }] of tasks) {
    if (parts.size !== total) {
      const message = `${name}: ${task}the blob is incomplete: found ${parts.size} of ${total} parts`;
      throw new InputError({ message, hint: 'download the complete log' });
    }
    const packed = Array.from({ length: total }, (_, index) => parts.get(index + 1) ?? '').join('');
    yield unpack(packed, name);
  }
}

function unpack(packed: string, name: string): string {
  try {
    return decodeText(gunzip(Buffer.from(packed, 'base64'), name, LIMITS.blob), name, LIMITS.blob);
  } catch (cause) {
    if (cause instanceof RefusedInputError) throw cause;
    throw new InputError({ message: `${name}: the blob is corrupt: ${messageOf(cause)}`, cause });
  }
}
