// Recognises panics. Logs contain user data, so no single word makes one: it takes a fatal signal,
// or a language runtime's whole report together with that runtime's exit code.

import { servers } from '../../registry/servers.ts';
import type { ProcessEnd } from '../../runtime/observation/process-output.ts';
import { findException } from './exceptions.ts';
import { natureOf, type PanicReport, withFunction, withPosition } from './report.ts';

/** By their numbers on Linux. */
const FATAL_SIGNALS = new Map([
  [4, 'SIGILL'],
  [5, 'SIGTRAP'],
  [6, 'SIGABRT'],
  [7, 'SIGBUS'],
  [8, 'SIGFPE'],
  [11, 'SIGSEGV'],
]);
/** Shells and Docker report a death by signal as this number plus that of the signal. */
const SIGNAL_BASE = 128;
/** Go's runtime exits with this code after a panic or a fatal error. */
const GO_EXIT_CODE = 2;
/** A Rust program exits with this code if its main thread panics. */
const RUST_EXIT_CODE = 101;
/**
 * How many lines before an abort may give its reason. Earlier lines are probably unrelated, and
 * must not match a pattern that allows the panic.
 */
const REASON_LINES = 3;
/** How far the parts of one report may be apart, since other threads keep logging. */
const NEARBY_LINES = 20;

/** These only choose the line to quote after a fatal signal. The most specific come first. */
const CRASH_LINES = [
  /(?<=^\d+:[A-Z] .{24} # )(==> \S+:\d+ '.*|Guru Meditation: .*)/,
  /^TRAP: .*/,
  /(?<=^\S+: )\S+:\d+: .*Assertion .* failed\.$/,
  /^(# +)?Assertion failed: .*/,
  /(?<=^F\d{4,8} [\d:. ]+ )\S+:\d+\] .*/,
  /^\{.*"s":"F".*"msg":"(Invariant failure|Fatal assertion).*/,
  /\bInnoDB: Assertion failure.*/,
  /^( {2}what\(\): |terminate called |Fatal Python error: |FATAL ERROR: |Unhandled exception\. ).*/,
  /^(\*\*\* .* \*\*\*: |(free|malloc|realloc)\(\): |double free or |thread \d+ panic: ).*/,
  /(?<=^# {2})(SIG[A-Z]+ \(|Internal Error ).*/,
  /(?<=^\d+:[A-Z] .{24} # )\w+ \S+ crashed by signal.*/,
];
/** Less specific, so they must be near the end. */
const LAST_WORDS = [/\bPANIC: {2}.*/, /^(panic|fatal|assert).*/i, /^.*\b(FATAL|PANIC|BUG)\b.*/];
const GO_HEADER = /^(panic: |fatal error: |SIG(SEGV|ABRT|BUS|ILL|FPE|TRAP): )/;
/** A call in a goroutine's stack. It captures the function, without the path of its package. */
const GO_CALL = /^(?=.*\)$)(?:\S*\/)?([^\s/]+)\([^()]*\)$/;
/** These only pass on a panic. */
const GO_PANIC_CALL = /^(panic$|(runtime|log|zap|zapcore|logrus)\.)|\.(Panic|Fatal)\w*$/;
const RUST_HEADER = /^thread '.*' (\(\d+\) )?(panicked at .*:\d+:\d+:?|has overflowed its stack)$/;
const UNDEFINED_BEHAVIOUR = /^\S+:\d+:\d+: runtime error: /;
const SANITIZER_HEADER = /^(==\d+== ?)?(ERROR|WARNING): \w+Sanitizer: /;
/** Not that of a leak, which begins with a number. */
const SANITIZER_SUMMARY = /^SUMMARY: \w+Sanitizer: \D/;
const CHILD_KILLED = servers.flatMap(({ logs }) => logs?.childKilled ?? []);

export function fatalSignalOf({ code, signal }: ProcessEnd): string | undefined {
  if (code !== null) return FATAL_SIGNALS.get(code - SIGNAL_BASE);
  return [...FATAL_SIGNALS.values()].find((name) => name === signal);
}

export function wasKilled({ code }: ProcessEnd): boolean {
  return code === null || (code > SIGNAL_BASE && code < SIGNAL_BASE + 32);
}

/** `lines` are the process's latest. `isFresh`: the last one was logged just before its end. */
export function findPanicAtEnd(
  lines: readonly string[],
  end: ProcessEnd,
  isFresh: boolean,
): PanicReport | null {
  const { code, isStopping } = end;
  const signal = fatalSignalOf(end);
  if (signal !== undefined) {
    const report = findCrash(lines, signal, isFresh);
    // A definition may name SIGABRT as its stop signal.
    return isStopping && /^SIGABRT\b/.test(report.text) ? null : report;
  }
  if (code === 0 || wasKilled(end)) return null;
  const last = lines.at(-1) ?? '';
  if (isFresh && UNDEFINED_BEHAVIOUR.test(last)) {
    return { text: last, index: lines.length - 1, nature: 'defect' };
  }
  // `go run` prints the code, and exits with 1.
  const isGo = code === GO_EXIT_CODE || last === `exit status ${GO_EXIT_CODE}`;
  return (
    (isGo ? findGoPanic(lines) : null) ??
    (code === RUST_EXIT_CODE ? findRustPanic(lines) : null) ??
    findException(lines, isFresh)
  );
}

/** Whether a line may complete the report of a panic that the node's main process survives. */
export function mayEndReport(line: string): boolean {
  return SANITIZER_SUMMARY.test(line) || childSignalIn(line) !== undefined;
}

/** The panic that the last line completes: that of a sanitizer, or of a server's child process. */
export function findLoggedPanic(lines: readonly string[]): PanicReport | null {
  const last = lines.at(-1) ?? '';
  if (SANITIZER_SUMMARY.test(last)) {
    const index = lines.findLastIndex(
      (line) => SANITIZER_HEADER.test(line) || UNDEFINED_BEHAVIOUR.test(line),
    );
    return index < 0 ? null : { text: last.replace('SUMMARY: ', ''), index, nature: 'defect' };
  }
  const signal = childSignalIn(last);
  if (signal === undefined) return null;
  const report = findCrash(lines, signal, true, [/\bPANIC: {2}.*/], lines.length);
  return report.text === signal ? { ...report, text: last.replace(/^.*?LOG: +/, '') } : report;
}

function childSignalIn(line: string): string | undefined {
  const pattern = CHILD_KILLED.find((each) => each.test(line));
  return FATAL_SIGNALS.get(Number(pattern?.exec(line)?.[1]));
}

function findCrash(
  lines: readonly string[],
  signal: string,
  isFresh: boolean,
  lastWords: readonly RegExp[] = LAST_WORDS,
  reach: number = NEARBY_LINES,
): PanicReport {
  const report =
    findGoPanic(lines) ??
    findRustPanic(lines) ??
    findLine(lines, CRASH_LINES, 0) ??
    findLine(lines, lastWords, lines.length - reach) ??
    findException(lines, isFresh);
  if (report !== null) {
    // The quoted line may be user data, and a later one the reason for a deliberate abort.
    const later = lines.slice(report.index + 1).slice(-REASON_LINES);
    return { context: later, ...report };
  }
  const nature = signal === 'SIGSEGV' || signal === 'SIGFPE' ? 'defect' : 'abort';
  return { text: signal, index: lines.length, nature, context: lines.slice(-REASON_LINES) };
}

function findLine(
  lines: readonly string[],
  patterns: readonly RegExp[],
  from: number,
): PanicReport | null {
  for (const pattern of patterns) {
    const index = lines.findLastIndex((line, at) => at >= from && pattern.test(line));
    if (index < 0) continue;
    const text = (pattern.exec(lines[index] ?? '')?.[0] ?? '').trim();
    return { text, index, nature: natureOf(text) };
  }
  return null;
}

function findGoPanic(lines: readonly string[]): PanicReport | null {
  const index = lines.findLastIndex((line) => GO_HEADER.test(line));
  const header = lines[index];
  const trace = lines.slice(index + 1);
  const hasStack = trace
    .slice(0, NEARBY_LINES)
    .some((line) => /^(goroutine \d+ .*\]|runtime stack):$/.test(line));
  const frames = trace.filter((line) => /^\s+\S+\.go:\d+/.test(line));
  if (header === undefined || !hasStack) return null;
  const frame = frames.find((line) => !/\b(runtime|log|zap|logrus)[/@]/.test(line));
  // A logger such as zap writes the error first, and then panics with the message alone.
  const previous = lines[index - 1] ?? '';
  const context = previous.includes(header.replace(GO_HEADER, '')) ? [previous] : [];
  const calls = trace.slice(0, 2 * NEARBY_LINES).flatMap((line) => GO_CALL.exec(line)?.[1] ?? []);
  const caller = calls.find((call) => !GO_PANIC_CALL.test(call));
  const cause = context.find((line) => line.startsWith('{')) ?? withFunction(header, caller);
  return { text: withPosition(header, frame), cause, index, nature: natureOf(header), context };
}

function findRustPanic(lines: readonly string[]): PanicReport | null {
  // A poisoned lock or a failed join only passes on the panic of another thread.
  const isSequel = (at: number): boolean =>
    /PoisonError|Any \{ \.\. \}|JoinError::Panic/.test(`${lines[at]} ${lines[at + 1]}`);
  const all = lines.flatMap((line, at) => (RUST_HEADER.test(line) ? at : []));
  const index = all.findLast((at) => !isSequel(at)) ?? all[0];
  if (index === undefined) return null;
  // Since Rust 1.73, the message follows the position on a separate line.
  const text = lines.slice(index, index + (lines[index]?.endsWith(':') ? 2 : 1)).join(' ');
  return { text, index, nature: natureOf(text) };
}
