// Storage faults on servers, from the plan to the verdict and the report.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { rejudgeRun } from '../../../src/check/rejudge.ts';
import { explain } from '../../../src/report/terminal/terminal-failure.ts';
import type { RunResults } from '../../../src/results/run.ts';
import { findingsOfRun } from '../../../src/run/findings/findings.ts';
import { signatureOf } from '../../../src/run/findings/signature.ts';
import type { PlannedFault } from '../../../src/runtime/faults.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { FakeServers } from './support/fake-servers.ts';

function fault(kind: string, second: number, nodes: string[], params?: object): PlannedFault {
  const at = second * 1_000;
  const targets = { select: 'nodes', nodes } as const;
  return { id: `f${second}`, kind, at, until: at + 1_500, targets, ...(params && { params }) };
}
const power = (second: number, ...nodes: string[]) =>
  fault('power', second, nodes, { unsynced: 'lost' });
const codes = ({ doubts }: RunResults) => doubts.map(({ code }) => code);

let servers: FakeServers;
beforeEach(() => {
  servers = new FakeServers();
});
const run = (...plan: PlannedFault[]) => servers.run({ plan });
const report = (results: RunResults) => JSON.stringify(explain(results, servers.history, []));

describe('a power loss', () => {
  it('counts if nothing was unsynced', async () => {
    const results = await run(power(1, 'n1'));
    expect(results).toMatchObject({
      verdict: 'valid',
      doubts: [],
      checkers: { restart: { verdict: 'valid' } },
    });
    expect(results.faults[0]?.evidence.summary).toBe('n1 had nothing unsynced; crash model ext4');
  });

  it('discards the data of a killed node, once', async () => {
    await run(fault('kill', 1, ['n1']), power(2, 'n1'));
    expect(servers.calls).toEqual(['checkpoint', 'cut n1 lost', 'restart n1']);
  });

  it('is reported beside the lost write', async () => {
    servers.losesData = true;
    const results = await servers.run({ plan: [power(1, 'n1')] }, temporaryFolder('lost-write'));
    expect(results.faults[0]?.evidence.summary).toContain('40 of 40 unsynced bytes in table and 1');
    expect(report(results)).toMatch(
      /acknowledged .* a crash of n1 dropped \d+ unsynced bytes of wal \(last synced at 0.000s\)/,
    );
  });

  it.each([
    ['syncs-untraced', true, 'unknown'],
    ['syncs-untraced', false, 'valid'],
    ['sync-assumed', true, 'invalid'],
  ] as const)('with the warning %s (lost writes: %s) is %s', async (code, losesData, verdict) => {
    Object.assign(servers, { losesData, warning: { code, text: 'the reason' } });
    const results = await run(power(1, 'n1'));
    expect(results.verdict).toBe(verdict);
    expect(results.warnings).toContainEqual(servers.warning);
  });

  it('is inconclusive if the target writes outside its volumes', async () => {
    servers.files['n1'] = { outside: ['/srv/db'] };
    const { doubts } = await run(power(1, 'n1'));
    expect(doubts).toEqual([
      { code: 'data-outside-volumes', text: expect.stringMatching(/\/srv\/db.*data\(\)/) },
    ]);
  });

  it.each([{ volumes: 0 }, { shared: ['common'] }, { writes: 0 }])(
    'misses with %j',
    async (files) => {
      servers.files['n1'] = files;
      const results = await run(power(1, 'n1'), fault('kill', 4, ['n2']));
      expect(results.faults[0]).toMatchObject({ healedAt: 2.5e9, evidence: { missed: true } });
      expect(codes(results)).toContain('no-stored-data-hit');
    },
  );

  it('may miss if another one hits', async () => {
    servers.files['n1'] = { writes: 0 };
    expect((await run(power(1, 'n1'), power(4, 'n2'))).verdict).toBe('valid');
  });

  it('replaces a kill-at-sync that saw no sync', async () => {
    const results = await run(fault('kill-at-sync', 1, ['n1'], { unsynced: 'torn' }));
    expect(servers.calls).toContain('cut n1 torn');
    expect(results.verdict).toBe('valid');
  });
});

describe('a disk fault', () => {
  it('that hits no I/O ends on time, and is inconclusive even in a generated plan', async () => {
    const plan = [fault('disk', 1, ['n1'], { type: 'read-error', percent: 50 }), power(4, 'n2')];
    const results = await servers.run({ plan, profile: 'swarm' });
    expect(results.faults[0]).toMatchObject({ healedAt: 2.5e9, evidence: { missed: true } });
    expect(codes(results)).toEqual(['fault-without-evidence']);
  });

  it('with mayMiss needs only one of its kind to hit', async () => {
    const missing = {
      ...fault('disk', 1, ['n1'], { type: 'read-error', percent: 50 }),
      mayMiss: true,
    };
    const hitting = fault('disk', 4, ['n2'], { type: 'write-error', percent: 50 });
    const results = await run(missing, hitting);
    expect(results.faults.map(({ evidence }) => evidence.effective)).toEqual([false, true]);
    expect(results.verdict).toBe('valid');
  });

  it('excuses an exit on a write error', async () => {
    const results = await run(fault('disk', 1, ['n1'], { type: 'write-error', percent: 50 }));
    expect(results.faults[0]?.evidence.summary).toBe('n1 1 of 2 writes failed');
    expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  });

  it('leaves a damaged server down after a few attempts', async () => {
    servers.exitsAtStart = () => true;
    const results = await run(fault('disk', 1, ['n1'], { type: 'bit-flip' }), power(2, 'n1'));
    expect(servers.calls.filter((call) => call === 'restart n1')).toHaveLength(4);
    expect(results.verdict).toBe('valid');
  });
});

describe('a node that exits at start-up', () => {
  beforeEach(() => {
    servers.exitsAtStart = (node) => node === 'n1';
  });

  it('is a violation after a power loss, also when the run is checked again', async () => {
    const directory = join(temporaryFolder('ordeal-storage-'), 'store', 'run');
    mkdirSync(directory, { recursive: true });
    const results = await servers.run({ plan: [power(1, 'n1')] }, directory);
    expect(signatureOf(results)).toBe('restart/exit-on-own-data');
    expect(codes(results)).toEqual(['node-exited']);
    expect(report(results)).toContain('bad <record> in wal');
    const budget = { timeMsMax: 1_000, memoryBytesMax: 1e9, now: () => 0 };
    const again = await rejudgeRun(directory, servers.registry, budget, { warn: expect.fail });
    expect(again.results.checkers['restart']).toEqual(results.checkers['restart']);
  });

  it('is named after its error, with the files that it never synced', async () => {
    Object.assign(servers, { losesData: true, exitLog: () => 'n1: invalid header at 12' });
    expect(findingsOfRun(await run(power(1, 'n1'), fault('kill', 4, ['n2'])))[0]).toEqual({
      kind: 'violation',
      signature: 'restart/exit-on-own-data',
      id: 'cannot-start/N: invalid header at N',
      text: expect.stringContaining('n1 had never synced table.'),
      faultKinds: [['power']],
    });
  });

  it.each([
    [Number.POSITIVE_INFINITY, 'invalid'],
    [5e9, 'unknown'],
  ])('after a kill, until %d ns, is %s', async (until, verdict) => {
    servers.exitsAtStart = () => servers.clock.now() < until;
    expect((await run(fault('kill', 1, ['n1']))).verdict).toBe(verdict);
  });

  it.each(['the lease has not expired', 'bind: address already in use'])(
    'after a kill is inconclusive if it says "%s" for a minute',
    async (error) => {
      servers.exitsAtStart = () => servers.clock.now() < 60e9;
      servers.exitReason = () => `exit code 1; last error: ${error}`;
      expect((await run(fault('kill', 1, ['n1']))).verdict).toBe('unknown');
    },
  );

  it('after a kill has only the signature of its panic', async () => {
    servers.exitCode = 139;
    const findings = findingsOfRun(await run(fault('kill', 1, ['n1'])));
    expect(findings.map(({ signature }) => signature)).toEqual(['panic/SIGSEGV']);
  });

  it('is a violation after a healed write error', async () => {
    const results = await run(fault('disk', 1, ['n1'], { type: 'write-error', percent: 50 }));
    expect(signatureOf(results)).toBe('restart/exit-on-own-data');
  });

  const between = (from: number, to: number) =>
    servers.clock.now() > from * 1e9 && servers.clock.now() < to * 1e9;
  it.each<[string, () => object]>([
    ['it starts in the end', () => ({ exitsAtStart: () => between(0, 25) })],
    [
      'a dependency is still starting',
      () => ({ isSilent: (node: string) => node === 'n2' && between(1, 99) }),
    ],
    [
      'a dependency came up too late',
      () => ({ isSilent: (node: string) => node === 'n2' && between(1, 40) }),
    ],
    ['it stores nothing', () => ({ files: { n1: { writes: 0 } } })],
    [
      'it is only slow',
      () => ({
        exitsAtStart: () => false,
        isSilent: (node: string) => node === 'n1' && between(1, 99),
      }),
    ],
  ])('is inconclusive if %s', async (_, behaviour) => {
    Object.assign(servers, behaviour());
    expect((await run(power(1, 'n1', 'n2'))).verdict).toBe('unknown');
  });

  it('is inconclusive if the runtime failed', async () => {
    servers.clock.setTimer(30_000, () => servers.fail(new Error('the file system exited')));
    const results = await run(power(1, 'n1'));
    expect(results.verdict).toBe('unknown');
    expect(codes(results)).toContain('engine-lost');
  });
});
