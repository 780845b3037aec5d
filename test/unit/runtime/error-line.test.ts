// The log line that is quoted for a crash.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openNodeLog, quoteLog } from '../../../src/runtime/observation/node-log.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function quote(...incarnations: string[]): string {
  const log = openNodeLog(join(temporaryFolder('log'), 'n1.log'), () => 0);
  for (const output of incarnations) {
    log.beginIncarnation();
    log.write(`${output}\n`);
  }
  log.close();
  return quoteLog(log);
}

it.each([
  ['throw new TypeError("no pool")', 'TypeError: no pool'],
  ['throw "no pool"', 'no pool'],
  [
    'new events().emit("error", Object.assign(new Error("terminated"), { severity: "FATAL" }))',
    'Error: terminated',
  ],
])('quotes the uncaught error of Node.js for %s', (script, error) => {
  const { stderr } = spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' });
  expect(quote(`${stderr}npm error command failed`)).toBe(`last error: ${error}`);
});

it.each([
  [
    'Python',
    'Traceback (most recent call last):\n  File "a.py", line 1\n    raise error\n    ^^^^^',
    'app.Gone: db',
    'bye',
  ],
  [
    'Go',
    '',
    'panic: nil map',
    'goroutine 1 [running]:\npanic({0x1})\n\t/go/panic.go:9 +0x1\nlog.(*L).Fatal(...)\n'.repeat(90),
  ],
  [
    'Java',
    'Exception in thread "main" a.B: x',
    'Caused by: java.io.EOFException',
    '\tat a.Error.b(Error.java:1)\n\t... 3 more',
  ],
  [
    'Rust',
    '',
    "thread 'main' panicked at src/main.rs:2:5:\nno pool",
    'note: run with `RUST_BACKTRACE=1`',
  ],
  ['Ruby', '', "a.rb:1:in `run': closed (PG::ConnectionBad)", "\tfrom error.rb:2:in `<main>'"],
  [
    'PostgreSQL',
    '',
    'PANIC:  no checkpoint',
    'LOG:  aborting startup due to startup process failure',
  ],
  ['a JSON log', '', '{"level":"fatal","msg":"no disk"}', '{"level":"info","msg":"bye"}'],
  ['a command', '', 'flag provided but not defined: -x', 'Usage:\n  -level  info or error'],
])('quotes the error of %s', (_, before, error, after) => {
  expect(quote(`error: handled\n${before}\n${error}\n${after}`)).toBe(
    `last error: ${error.replace('\n', ' ')}`,
  );
});

it('ignores earlier incarnations and old errors', () => {
  expect(quote('FATAL: first', '')).toBe('no log output');
  expect(quote(`error: old\n${'served\n'.repeat(50)}bye`)).toBe('last log line: bye');
});
