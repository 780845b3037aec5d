// Assertion output, from files and logs to failures, coverage and reasons for `unknown`.

import {
  appendFileSync,
  closeSync,
  fstatSync,
  openSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createRealClock } from '../../../src/base/clock.ts';
import { AssertionWatch } from '../../../src/run/assertions/watch.ts';
import { AssertionFiles } from '../../../src/runtime/observation/assertion-files.ts';
import {
  type AssertionOutput,
  assertionLine,
} from '../../../src/runtime/observation/assertion-output.ts';
import { openNodeLog } from '../../../src/runtime/observation/node-log.ts';
import { LocalAssertions } from '../../../src/runtime/process/local-assertions.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const MIB = 1024 * 1024;

function line(fields: object = {}): string {
  const failed = { assert_type: 'always', message: 'm', must_hit: true, condition: false };
  return JSON.stringify({ antithesis_assert: { ...failed, ...fields } });
}

function watched(lines: readonly string[], isChecked = true): AssertionWatch {
  const watch = new AssertionWatch(isChecked);
  for (const [time, text] of lines.entries()) watch.record('n1', time, assertionLine(text));
  return watch;
}

describe('assertion lines', () => {
  it('count as dropped if they fail but are not listed', () => {
    const listed = Array.from({ length: 20 }, (_, index) => line({ message: `m${index}` }));
    expect(watched([...listed, ...listed]).doubts).toEqual([]);
    expect(watched([...listed, line()]).doubts).toMatchObject([{ code: 'assertions-dropped' }]);
  });

  it.each([
    [{}, true, { 'always: m': true }],
    [{ condition: true }, false, { 'always: m': true }],
    [{ hit: false }, false, { 'always: m': false }],
    [{ must_hit: false }, true, undefined],
    [{ assert_type: 'sometimes' }, false, { 'sometimes: m': false }],
    [{ assert_type: 'sometimes', condition: true }, false, { 'sometimes: m': true }],
    [{ assert_type: 'reachability' }, false, { 'reachable: m': true }],
    [{ assert_type: 'reachability', must_hit: false, condition: true }, true, undefined],
    [{ assert_type: 'reachability', must_hit: false, hit: false }, false, undefined],
  ])('%j fails: %s', (fields, fails, reached) => {
    const watch = watched(['{"antithesis_sdk":{}}', line(fields)]);
    expect(watch.addTo(null)?.verdict === 'invalid').toBe(fails);
    expect(watch.reached.assertions).toEqual(reached);
    expect(watch.doubts).toEqual([]);
  });

  it.each([
    ['a prefix', `12:00 {main} ${line()}`],
    ['NaN', line({ details: [7] }).replace('7', 'NaN')],
    ['deep details', line({ details: 7 }).replace('7', '['.repeat(1e5) + ']'.repeat(1e5))],
  ])('keep the first failure despite %s', (_, text) => {
    expect(watched([text, line()]).addTo(null)).toMatchObject({
      anomalies: [{ kind: 'assertion "m"', details: { time: 0, nodes: ['n1'] } }],
    });
  });

  it.each([
    ['a JSON object', [line().slice(0, -2)]],
    ['a JSON object', [`\0\0${line({ condition: true })}`]],
    ['message:', ['{"antithesis_assert":null}']],
    ['condition:', [line({ condition: 0 })]],
    ['assert_type:', [line({ assert_type: 'never' })]],
    ['1 MiB', [line({ details: 'x'.repeat(MIB) })]],
    ['10,000', Array.from({ length: 10_001 }, (_, at) => line({ message: `${at}`, hit: false }))],
  ])('are dropped with a reason: %s', (reason, lines) => {
    const watch = watched(lines);
    expect(watch.addTo(null)).toBeNull();
    expect(watch.doubts).toEqual([
      { code: 'assertions-dropped', text: expect.stringContaining(reason) },
    ]);
  });

  it('count only for coverage if invariants are off', () => {
    const watch = watched([line(), '{'], false);
    expect([watch.addTo(null), watch.doubts]).toEqual([null, []]);
    expect(watch.reached.assertions).toEqual({ 'always: m': true });
  });

  it('are all read from a log, which stores only the first', () => {
    const path = join(temporaryFolder('assertions'), 'n1.log');
    const kinds: string[] = [];
    const log = openNodeLog(
      path,
      () => 0,
      undefined,
      ({ kind }) => kinds.push(kind),
    );
    log.write(`{"antithesis_assert":${' '.repeat(17 * MIB)}`);
    log.write(`\nother\n${`${line({ details: 'x'.repeat(60_000) })}\n`.repeat(100)}${line()}`);
    log.close();
    expect(kinds).toEqual(['dropped', ...Array(101).fill('line')]);
    expect(statSync(path).size).toBeLessThan(4.5 * MIB);
  });
});

describe('assertion files', () => {
  function follow() {
    const path = join(temporaryFolder('assertions'), 'sdk.jsonl');
    const texts: string[] = [];
    const timers: (() => void)[] = [];
    const setTimer = (_: number, callback: () => void) => {
      timers.push(callback);
      return { cancel: () => void timers.pop() };
    };
    const files = new AssertionFiles({ ...createRealClock(), setTimer }, ({ kind, text }) =>
      texts.push(text || kind),
    );
    files.open(path);
    return { path, texts, files, poll: () => timers.pop()?.() };
  }

  it('lose nothing to a second process or a restart', () => {
    const { path, texts, files, poll } = follow();
    const server = openSync(path, 'w');
    poll();
    writeSync(server, 'server\n');
    writeFileSync(path, 'health check\n');
    closeSync(server);
    files.open(path);
    writeFileSync(path, 'restarted');
    files.close();
    expect(texts).toEqual(['server', 'health check', 'restarted']);
  });

  it.each([appendFileSync, writeFileSync])('may be opened for every line (%#)', (write) => {
    const { path, texts, files, poll } = follow();
    const lines = Array.from({ length: 135 }, (_, at) => 'x'.repeat(at + 1));
    for (const text of lines) {
      write(path, `${text}\n`);
      poll();
    }
    files.close();
    expect(texts.filter((text) => text !== 'reused')).toEqual(lines);
    expect(texts.includes('reused')).toBe(write === writeFileSync);
  });

  it('report that two workers overwrite each other, and read the lines of both', () => {
    const { path, texts, files, poll } = follow();
    const [first, second] = [openSync(path, 'w'), openSync(path, 'w')];
    for (const line of ['passed\n', 'later\n']) {
      writeSync(first, line);
      poll();
    }
    writeSync(second, 'failed\n');
    files.close();
    for (const fd of [first, second]) closeSync(fd);
    expect(texts).toEqual(
      expect.arrayContaining(['passed', 'failed', expect.stringContaining('overwrote')]),
    );
  });

  it('give the next worker a new file without waiting for a poll', async () => {
    const { path, texts, files } = follow();
    writeFileSync(path, 'first\n');
    await expect.poll(() => texts, { timeout: 60_000 }).toEqual(['first']);
    writeFileSync(path, 'second\n');
    files.close();
    expect(texts).toEqual(['first', 'second']);
  });

  it('are emptied after a flood', () => {
    const { path, texts, files, poll } = follow();
    const fd = openSync(path, 'w');
    writeSync(fd, 'x\n'.repeat(MIB));
    poll();
    poll();
    files.close();
    expect(texts.length).toBeLessThan(51_000);
    expect(texts.at(-1)).toContain('50,000 lines');
    expect(fstatSync(fd).size).toBe(0);
    closeSync(fd);
  });

  it('do not replace a file that the user has named', () => {
    const watch = watched([]);
    const report = (output: AssertionOutput): void => watch.record('n1', 0, output);
    const local = new LocalAssertions(temporaryFolder('assertions'), report);
    expect(local.open('main', { ANTITHESIS_SDK_LOCAL_OUTPUT: 'mine.jsonl' })).toEqual({});
    expect(watch.warning).toContain('already set for n1');
  });
});
