// Follows an error to the exception at the root of its chain, in the formats of Java, .NET,
// Node.js, Python and Rust. A wrapper such as "Unable to run server" is the same for many causes.

import { TRACEBACK } from '../../../runtime/lifecycle/error-line.ts';

export const JAVA_EXCEPTION = /^[a-z]\w*(\.[\w$]+)+(Exception|Error)(:|$)/;
export const CAUSED_BY = /^((Caused by|\s+\[cause\]):| --->) /;
const JAVA_THREAD = /^Exception in thread ".*?" /;
const CALLER = /^\s+at (?!java\.|jdk\.|sun\.)(?:[\w$]+\.)*([\w$]+\.[\w$<>]+)\(/;
const PYTHON_LINK = 'The above exception was the direct cause of the following exception:';
const PYTHON_CONTEXT = 'During handling of the above exception, another exception occurred:';

/** `index` is that of the error. The result is the error's line if no exception belongs to it. */
export function rootException(lines: readonly string[], index: number): string {
  const first = firstOfPythonChain(lines, index);
  const start = tracebackStart(lines, first);
  // Either exception may be the specific one: the handler may wrap the first, or fail by itself.
  if (start > 1 && lines[start - 1] === PYTHON_CONTEXT)
    return `${lines[first]}: ${rootException(lines, start - 2)}`;
  const trace = traceOf(lines, first);
  // Rust's root is often only "No such file or directory", so the outer error stays.
  if (trace[1] === 'Caused by:') return `${trace[0]}: ${trace.at(-1)?.replace(/^\s*(\d+: )?/, '')}`;
  const at = trace.findLastIndex((line) => CAUSED_BY.test(line) || JAVA_EXCEPTION.test(line));
  const root = (trace[Math.max(at, 0)] ?? '').replace(CAUSED_BY, '').replace(JAVA_THREAD, '');
  // Only its caller distinguishes an exception without a message.
  const frame = root.includes(':') ? undefined : trace.slice(at + 1).find((l) => CALLER.test(l));
  return frame === undefined ? root.trim() : `${root} (in ${CALLER.exec(frame)?.[1]})`;
}

/** Python prints the root first, and the other languages print it last. */
function firstOfPythonChain(lines: readonly string[], index: number): number {
  const start = tracebackStart(lines, index);
  return start > 1 && lines[start - 1] === PYTHON_LINK
    ? firstOfPythonChain(lines, start - 2)
    : index;
}

/** The index of the header of the traceback that this line ends, or -1. */
export function tracebackStart(lines: readonly string[], index: number): number {
  let start = index - 1;
  while (/^\s/.test(lines[start] ?? '')) start--;
  return lines[start] === TRACEBACK ? start : -1;
}

/** The error, and the lines that continue it. */
function traceOf(lines: readonly string[], index: number): readonly string[] {
  const rest = lines.slice(index + 1);
  const end = rest.findIndex(
    (line, at) => !/^(\s|Caused by:)/.test(line) && !(at === 0 && JAVA_EXCEPTION.test(line)),
  );
  return lines.slice(index, end < 0 ? undefined : index + 1 + end);
}
