// Which logs and exits are panics.

import { describe, expect, it } from 'vitest';
import { panicKind } from '../../../checkers/panic.ts';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import type { ExitCause } from '../../../src/run/panics/deliberate.ts';
import { PanicWatch } from '../../../src/run/panics/watch.ts';

/** An exit code or a signal; null if the process keeps running. */
type End = number | string | null;

interface Options {
  readonly cause?: ExitCause;
  readonly isApplication?: boolean;
  readonly patterns?: readonly RegExp[];
  readonly allow?: readonly RegExp[];
  readonly endsAt?: number;
}

function watched(log: string, end: End, options: Options = {}): PanicWatch {
  const { cause = null, isApplication = false, patterns = [], allow = [], endsAt = 0 } = options;
  const watch = new PanicWatch({ isApplication, panics: { patterns, allow } });
  watch.causeOf = () => cause;
  for (const text of log.split('\n')) watch.record('n1', 0, { kind: 'line', text });
  if (typeof end === 'number') watch.record('n1', endsAt, { kind: 'end', code: end, signal: null });
  if (typeof end === 'string') watch.record('n1', endsAt, { kind: 'end', code: null, signal: end });
  return watch;
}

function kinds(log: string, end: End, options?: Options): readonly string[] {
  const result = watched(log, end, options).result();
  return result?.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : [];
}

const GOROUTINE = '\n\ngoroutine 7 [running]:\nmain.(*log).at(0xc000012)\n\t/src/log.go:88 +0x1d';
const go = (message: string): string => `panic: ${message}${GOROUTINE}`;
const node = (error: string): string => `${error}\n    at apply (/app/kv.js:4:9)`;
const postgres = (text: string): string => `2025-01-02 10:00:00.123 UTC [41] ${text}\n`;
const backend = (signal: string): string =>
  `LOG:  server process (PID 57) was terminated by signal ${signal}`;
const ABORTED = postgres(backend('6: Aborted'));
const C_ASSERTION = "kv: raft.c:12: commit: Assertion `i <= last' failed.";
const NIL = 'runtime error: invalid memory address or nil pointer dereference';
const OVERRUN = 'storage: applied index exceeds last index';
const NULL = "TypeError: Cannot read properties of null (reading 'id')";

describe('panics', () => {
  it.each<[string, string, End, Options?]>([
    ['SIGSEGV', 'ready', 'SIGSEGV'],
    ['SIGBUS', '', 135],
    ['SIGSEGV', '', 139, { cause: 'disk-error' }],
    ['panic: index N is too low (log.go:88)', go('index 17 is too low'), 2],
    ['panic: many (log.go:88)', go('many') + GOROUTINE.repeat(2_000), 2],
    [`panic: ${NIL} (log.go:88)`, go(NIL), 2, { cause: 'membership' }],
    ['panic: install failed (log.go:88)', go('install failed'), 2, { cause: 'stall' }],
    [`panic: ${OVERRUN} (log.go:88)`, go(OVERRUN), 2, { cause: 'stall' }],
    ['SIGABRT', 'WARN slow fdatasync took 2.1s', 134, { cause: 'stall' }],
    ['panic: corrupt page (log.go:88)', go('corrupt page'), 2],
    ['panicked at src/kv.rs:3:N: gap', "thread 'w-1' panicked at src/kv.rs:3:5:\ngap", 101],
    [C_ASSERTION.slice(4), C_ASSERTION, 134],
    [
      "==> db.c:9 'de != NULL' is not true",
      "1:M 02 Jan 2025 10:00:00.123 # ==> db.c:9 'de != NULL' is not true",
      139,
    ],
    [
      'ThreadSanitizer: data race kv.c:5 in put',
      'WARNING: ThreadSanitizer: data race (pid=9)\nSUMMARY: ThreadSanitizer: data race /src/kv.c:5 in put',
      null,
    ],
    [
      'java.lang.AssertionError (Kv.java:3)',
      'Exception in thread "main" java.lang.AssertionError\n\tat Kv.main(Kv.java:3)',
      1,
    ],
    [
      'AssertionError (kv.py:2)',
      'Traceback (most recent call last):\n  File "/kv.py", line 2, in <module>\n    assert ok\nAssertionError',
      1,
    ],
    ['AssertionError: gap (kv.js:4)', node('AssertionError: gap'), 1, { isApplication: true }],
    [`${NULL} (kv.js:4)`, JSON.stringify({ event: 'crash', stack: node(NULL) }), 1],
    ['server process (PID N) was terminated by signal N: Aborted', ABORTED, null],
    ['PANIC: stuck spinlock', postgres('PANIC:  stuck spinlock') + ABORTED, null],
    ['gap at N', '2025-01-02T10:00:00Z gap at 7\ngap at 8', null, { patterns: [/gap at/] }],
  ])('reports %s', (kind, log, end, options) => {
    expect(kinds(log, end, options)).toEqual([kind]);
  });

  it.each<[string, string, End, Options?]>([
    ['SIGKILL', go('recovered'), 'SIGKILL'],
    ['an OOM kill', node(NULL), 137],
    ['a full heap', 'FATAL ERROR: Reached heap limit - JavaScript heap out of memory', 134],
    ['a lost quorum', go('lost quorum'), 2],
    ['a full disk', postgres('PANIC:  could not write: No space left on device') + ABORTED, null],
    ['an injected disk error', go('failed to save state'), 2, { cause: 'disk-error' }],
    ['a stall that it names', go('fsync took too long'), 2, { cause: 'stall' }],
    ['a sync beyond its limit', go('disk sync exceeded 20s'), 2, { cause: 'stall' }],
    ['a watchdog in a stall', 'watchdog: no progress', 134, { cause: 'stall' }],
    ['damaged data', go(NIL), 2, { cause: 'damage' }],
    ['a removed member', go('unknown id'), 2, { cause: 'membership' }],
    ['a killed backend', postgres(backend('9: Killed')), null],
    ['a logged statement', postgres(`STATEMENT:  select 1 ${backend('6: Aborted')}`), null],
    ['a connection error', node('TypeError: fetch failed'), 1],
    [
      "an application's lost connection",
      go('dial tcp: connection refused'),
      2,
      { isApplication: true },
    ],
    ['a caught exception', `${node(NULL)}\nshutting down`, 1],
    ['an old exception', node(NULL), 1, { endsAt: 5e9 }],
    ['an allowed line', go('clock offset'), 2, { allow: [/^panic: clock offset$/] }],
    ['an allowed signal', '', 134, { allow: [/SIGABRT/] }],
    [
      'a declared line about a disk fault',
      'BUG: EIO',
      null,
      { patterns: [/BUG/], cause: 'disk-error' },
    ],
  ])('ignores %s', (_, log, end, options) => {
    expect(kinds(log, end, options)).toEqual([]);
  });

  it.each([null, 0, 1, 2, 101])('ignores user data before the exit code %s', (end) => {
    const data = ['panic: at the disco', 'Assertion failed: x', 'AssertionError: x', C_ASSERTION];
    for (const line of [...data, JSON.stringify(go('x'))]) {
      expect(kinds(line, end)).toEqual([]);
      expect(kinds(`${line}\n${node('Error: read ECONNRESET')}`, end)).toEqual([]);
    }
  });

  it('ignores user data before a deliberate abort', () => {
    expect(kinds('Assertion failed: x\nlost quorum, aborting', 'SIGABRT')).toEqual([]);
  });

  it.each(['lost leadership, stepping down', 'I/O error writing to a peer'])(
    'does not excuse a SIGSEGV after the routine line "%s"',
    (line) => expect(kinds(line, 'SIGSEGV')).toEqual(['SIGSEGV']),
  );

  it('gives one signature to the occurrences of one panic', () => {
    expect(panicKind('n1: key "a" at 0xc0f, member 8e9e05c5, [1 2]')).toBe(
      panicKind('n3: key "bc" at 0x1, member f00d, [-3]'),
    );
  });

  it('leaves no part of a secret in the signature', () => {
    const secrets = new Secrets({ values: ['hunter-42-horse'], names: [] });
    const result = JSON.stringify(watched(go('bad hunter-42-horse'), 2).result(secrets));
    expect(result).toContain('bad [redacted-1]');
    expect(result).not.toMatch(/hunter|horse/);
  });
});

it.each([
  [1.1e9, undefined],
  [9e9, 'invalid'],
])('a panic at 1 s, with a loss of the runtime at %d ns, is %s', (lostAt, verdict) => {
  const watch = new PanicWatch({ panics: { patterns: [/broken/], allow: [] } });
  watch.record('n1', 1e9, { kind: 'line', text: 'broken' });
  watch.noteRuntimeLoss(lostAt);
  expect(watch.result()?.verdict).toBe(verdict);
});
