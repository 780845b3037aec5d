// The report of a long run, against the full report of the same run. Small limits make it long.

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { beforeAll, expect, it } from 'vitest';
import { plainProgress } from '../../src/cli/run/plain-progress.ts';
import { requireMemory } from '../../src/cli/run/require-memory.ts';
import { readHistoryFile } from '../../src/history/jsonl.ts';
import type { History } from '../../src/history/types.ts';
import { activeShares } from '../../src/report/html/drawings/overview.ts';
import { storySection } from '../../src/report/html/first-screen.ts';
import { unpackMessages } from '../../src/report/html/format/messages.ts';
import { unpackOperations } from '../../src/report/html/format/operations.ts';
import { overviewSection } from '../../src/report/html/overview-section.ts';
import { reportPage } from '../../src/report/html/page.ts';
import type { ReportData } from '../../src/report/html/report-data.ts';
import { operationsAt } from '../../src/report/operations.ts';
import { IntervalCounts } from '../../src/report/stored/interval-counts.ts';
import { isLongRun, REPORT_LIMITS } from '../../src/report/stored/long-run.ts';
import { readReportData } from '../../src/report/stored/read-run.ts';
import { readShownEvents } from '../../src/report/stored/shown-events.ts';
import { terminalReport } from '../../src/report/terminal/terminal.ts';
import type { RunResults } from '../../src/results/run.ts';
import { Follower } from '../../src/serve/follow.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { slowTest } from '../support/tiers.ts';

const directory = temporaryFolder('long-report');
const spec = runSpec({
  nodes: 3,
  nemesis: ['partition'],
  bugs: ['stale-read'],
  rate: 40,
  keys: 1,
  timeLimitMs: 8_000,
  seed: 38,
});
const limits = {
  short: { ...REPORT_LIMITS.short, events: 100 },
  detail: { ...REPORT_LIMITS.detail, durationNs: 2e9 },
  messageBytes: 50_000,
};
const read = (options = {}) => readReportData(directory, 'run', { limits, ...options });
const print = (parts) =>
  terminalReport({ spec, results, history, directory, page: null, bugs: [], repeat: '', ...parts });
let results: RunResults;
let history: History;
let full: ReportData;

beforeAll(async () => {
  ({ results } = await simulate(spec, { directory, keepMessages: true }));
  expect(results.checkers.linearizable.verdict).toBe('invalid');
  history = readHistoryFile(join(directory, 'history.jsonl'));
  full = read({ full: true });
});

it.each(['events', 'bytes', 'durationNs'])('a run is long by its %s alone', (name) => {
  expect(isLongRun(directory)).toBe(false);
  expect(isLongRun(directory, { short: { ...REPORT_LIMITS.short, [name]: 100 } })).toBe(true);
});

it('explains the anomaly from its own events exactly as from all', () => {
  const shown = readShownEvents(directory, results, limits);
  expect(shown.length).toBeLessThan(history.length / 2);
  expect(print({ history: shown })).toEqual(print({}));
  expect(storySection(read())).toEqual(storySection(full));
});

it('counts the whole run, and has the details around the violation', () => {
  const { overview, brokeAtNs } = read();
  const sum = (name) => overview.intervals.reduce((total, each) => total + each[name], 0);
  expect({
    invoked: overview.operations,
    ok: sum('ok'),
    fail: sum('fail'),
    info: sum('info'),
  }).toEqual(results.operations);
  expect(overview.detail).toEqual({ from: full.brokeAtNs - 1.5e9, to: full.brokeAtNs + 0.5e9 });
  expect(brokeAtNs).toBe(full.brokeAtNs);
  expect(full.overview).toBeUndefined();
});

it('has everything that overlaps the detailed part', () => {
  const data = read();
  const { from, to } = data.overview.detail;
  const overlapping = operationsAt(history, [...history.keys()]).filter(
    ({ invoke, completion }) => invoke.time <= to && completion.time >= from,
  );
  const table = unpackOperations(inflateRawSync(data.operations));
  expect([...table.completionIndex]).toEqual(overlapping.map(({ completion }) => completion.index));
  const within = (lines) => lines.filter(({ time }) => time >= from && time <= to);
  expect(data.logs).toEqual(within(full.logs));
  expect(data.clocks).toEqual(within(full.clocks));
  const initial = data.nodes.map((name) =>
    full.statuses.findLast(({ node, time }) => node === name && time < from),
  );
  expect(new Set(data.statuses)).toEqual(new Set([...initial, ...within(full.statuses)]));
  expect(data.metrics[0].times[0]).toBe(Math.floor(from / 1e9) * 1e9);
});

it('shows both ends of an operation that outlasts the detailed part', () => {
  const { invoke, completion } = operationsAt(history, [...history.keys()]).find(
    (each) => each.completion.time - each.invoke.time > 1e6,
  );
  const detail = { ...limits.detail, durationNs: 1_000 };
  const { operations } = read({ atNs: invoke.time + 5e5, limits: { ...limits, detail } });
  expect([...unpackOperations(inflateRawSync(operations)).completionIndex]).toContain(
    completion.index,
  );
});

it.each([{ events: 20 }, { bytes: 2_000 }])('limits the detailed part to %o', (limit) => {
  const { overview } = read({
    limits: { ...limits, detail: { ...REPORT_LIMITS.detail, ...limit } },
  });
  expect(overview.detailedOperations).toBeGreaterThan(5);
  expect(overview.detailedOperations).toBeLessThan(25);
});

it('has the messages nearest to the violation, with their true outcome', () => {
  const [some, all] = [read(), full].map(({ messages }) => {
    const { sentAt, took } = unpackMessages(inflateRawSync(messages));
    return Array.from(sentAt, (time, row) => [time, took[row]]);
  });
  expect(some.length).toBeLessThan(300);
  expect(some[0][0]).toBeLessThan(full.brokeAtNs / 1000);
  expect(some.at(-1)[0]).toBeGreaterThan(full.brokeAtNs / 1000);
  expect(all.join(' ')).toContain(some.join(' '));
});

it('shows the end of a run without a violation', () => {
  const { overview, endNs } = read({ results: { ...results, verdict: 'valid', checkers: {} } });
  expect(overview).toMatchObject({ focus: 'end', detail: { from: endNs - 1.5e9, to: endNs } });
});

it('shows a requested time, and lists the distant operations of the anomaly', () => {
  const data = read({ atNs: 0 });
  expect(data.brokeAtNs).toBeNull();
  const { markup } = overviewSection(data);
  expect(markup).toContain('only 0.000s to 0.500s in detail');
  const [{ ops }] = results.checkers.linearizable.diagnoses;
  expect(markup).toContain(`data-op="${operationsAt(history, ops).at(-1).invoke.index}"`);
  expect(() => read({ atNs: 60e9 })).toThrow(/--at: expected a time up to .*got 60.000s/);
});

it('stays short with thousands of faults, all active and without evidence', () => {
  const [first] = results.faults;
  const evidence = { ...first.evidence, effective: false };
  const faults = Array.from({ length: 2_000 }, (_, id) => ({
    ...first,
    id: `f${id}`,
    injectedAt: 1e9,
    healedAt: 8e9,
    evidence,
  }));
  const doubts = faults.map(({ id }) => ({ code: 'fault-without-evidence', text: id }));
  const many = { ...results, faults, doubts };
  const lines = print({ results: many });
  expect(lines.length).toBeLessThan(70);
  expect(JSON.stringify(lines).match(/1,990 more faults/g)).toHaveLength(3);
  const page = reportPage(read({ results: many, atNs: 0 }), { script: '', style: '' });
  expect(page).not.toContain('f1000');

  const logged = [];
  let nowMs = 0;
  const progress = plainProgress(
    (line) => logged.push(line),
    () => nowMs,
  );
  for (const fault of faults) {
    nowMs += 100;
    progress.faultInjected(fault, fault.resolved);
    progress.faultHealed(fault);
  }
  // The first 100 faults, a note, and a count every 30 s.
  expect(logged).toHaveLength(208);
  expect(logged.at(-1)[1]).toBe(' 2,000 faults so far');
});

slowTest('the live view catches up in steps, and keeps only the recent faults', () => {
  const live = temporaryFolder('long-live');
  copyFileSync(join(directory, 'test.json'), join(live, 'test.json'));
  const write = (file, line) =>
    writeFileSync(
      join(live, file),
      Array.from({ length: 600 }, (_, id) => `${JSON.stringify(line(id))}\n`).join(''),
    );
  write('faults.jsonl', (id) => ({
    ...results.faults[0],
    event: 'heal',
    id: `f${id}`,
    injectedAt: id * 1e9,
  }));
  write('history.jsonl', (time) => ({ time, type: 'invoke', value: 'x'.repeat(10_000) }));
  const follower = new Follower(live);
  expect([follower.look().faultSpans[0].from, follower.isBehind]).toEqual([100, true]);
  expect([follower.look().invoked, follower.isBehind]).toEqual([600, false]);
});

it('counts the time under overlapping faults once', () => {
  const faults = [
    { injectedAt: 5, healedAt: 22 },
    { injectedAt: 21, healedAt: 21 },
    { injectedAt: 10, healedAt: 25 },
  ];
  expect(activeShares(faults, 10, 4)).toEqual([0.5, 1, 0.5, 0]);
});

it('estimates percentiles within 2 %', () => {
  const counts = new IntervalCounts(1e9);
  for (let ms = 1; ms <= 1_000; ms++) counts.add('ok', 1e9, ms * 1e6);
  counts.add('info', 1e9, 5e9);
  const { p50, p99, max } = counts.intervals().at(-1).latencyMs;
  expect(Math.abs(p50 / 500 - 1)).toBeLessThan(0.02);
  expect(Math.abs(p99 / 990 - 1)).toBeLessThan(0.02);
  expect(max).toBe(1_000);
});

it('refuses to load a run that exceeds the heap', () => {
  const need = { task: 'shrinking', factors: { 'history.jsonl': 100, absent: 1 }, alternative: '' };
  expect(() => requireMemory(directory, need, 2 ** 20)).toThrow(/^shrinking needs about \d+ MiB/);
  expect(() => requireMemory(directory, need, 2 ** 30)).not.toThrow();
});
