// Recognises the uncaught exceptions of Node.js, Java and Python that are panics: failed assertions
// and programming errors. Their exit code is also that of a deliberate exit, so the log must have a
// whole stack trace that the program did not survive.

import { type PanicReport, withFunction, withPosition } from './report.ts';

const ASSERTION = /^(java\.lang\.)?AssertionError\b/;
const PROGRAMMING_ERRORS = [
  /^java\.\w+\.(NullPointer|\w*IndexOutOfBounds|ClassCast|Arithmetic|ConcurrentModification|StackOverflow)/,
  /^(Reference|Attribute|Index|Key|Name|UnboundLocal|ZeroDivision|Recursion)Error\b/,
  // Not every TypeError: `fetch` reports a lost connection as one.
  /^TypeError: (Cannot (read|set|destructure)|unsupported operand|.*(is not (a function|iterable|callable|subscriptable)|NoneType))/,
  /^RangeError: Maximum call stack/,
];
const JAVA_THREAD = /^Exception in thread ".*?" /;
const HEADER = /^(Exception in thread "|[\w.$]*(Error|Exception)( \[\w+\])?(:|$))/;
const FRAME = /^\s+at \S/;
const INTERNAL_FRAME = /\bnode:|\bat java\.|<anonymous>\)/;
/** In a frame of Node.js or Java, and in one of Python. */
const FUNCTION = /^\s+at (?:async |new )?\S*?([\w$]+(?:\.[\w$<>]+)?) ?\(|, in (\w+)$/;
const REST_OF_TRACE = /^(\s|[}\]]$|Caused by: |npm (ERR!|error))/;

/** `isFresh`: the last line was logged just before the exit. */
export function findException(lines: readonly string[], isFresh: boolean): PanicReport | null {
  const { event, stack } = fieldsIn(lines.at(-1) ?? '');
  if (event === 'crash' && typeof stack === 'string') {
    // The host of a hosted node logs the exception as one line.
    const report = findStack(stack.split('\n').filter(Boolean), true);
    return report && { ...report, index: lines.length - 1 };
  }
  return findStack(lines, isFresh) ?? findTraceback(lines, isFresh);
}

/** Empty unless the line is a JSON object. */
function fieldsIn(line: string): Readonly<Record<string, unknown>> {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}

function findStack(lines: readonly string[], isFresh: boolean): PanicReport | null {
  const index = lines.findLastIndex((line) => HEADER.test(line));
  const header = lines[index];
  const first = lines.findIndex((line, at) => at > index && FRAME.test(line));
  if (header === undefined || first < 0) return null;
  // Only an assertion's message has several lines.
  if (first > index + 1 && !/ERR_ASSERTION|lang\.AssertionError/.test(header)) return null;
  const trace = lines.slice(first);
  const later = trace.filter((line) => !REST_OF_TRACE.test(line));
  const isUncaught =
    /^Node\.js v\d/.test(later[0] ?? '') ||
    header.startsWith('Exception in thread "main"') ||
    (isFresh && (later.length === 0 || JAVA_THREAD.test(header)));
  if (!isUncaught) return null;
  const frame = trace.find((line) => FRAME.test(line) && !INTERNAL_FRAME.test(line));
  const causes = trace.filter((line) => /^(Caused by|\s+\[cause\]): /.test(line));
  return reportOf(header.replace(JAVA_THREAD, ''), frame, index, [...causes, ...later]);
}

function findTraceback(lines: readonly string[], isFresh: boolean): PanicReport | null {
  const start = lines.lastIndexOf('Traceback (most recent call last):');
  const index = lines.findIndex((line, at) => at > start && !/^\s/.test(line));
  if (start < 0 || index < 0 || !isFresh) return null;
  const frames = lines.slice(start, index).filter((line) => line.startsWith('  File "'));
  const later = lines.slice(index + 1);
  // Buffered stdout may follow. The traceback of a caught exception begins where it was caught.
  const isUncaught =
    later.length === 0 || /in (<module>|_run_module_as_main)$/.test(frames[0] ?? '');
  if (frames.length === 0 || !isUncaught) return null;
  return reportOf(lines[index] ?? '', frames.at(-1), index, later);
}

function reportOf(
  message: string,
  frame: string | undefined,
  index: number,
  context: readonly string[],
): PanicReport | null {
  const isAssertion = ASSERTION.test(message);
  if (!isAssertion && !PROGRAMMING_ERRORS.some((pattern) => pattern.test(message))) return null;
  const text = withPosition(message, frame);
  const [, name, pythonName] = FUNCTION.exec(frame ?? '') ?? [];
  const cause = withFunction(message, name ?? pythonName);
  return { text, cause, index, context, nature: isAssertion ? 'assertion' : 'exception' };
}
