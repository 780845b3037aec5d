import { describe, expect, it } from 'vitest';
import { Coverage } from '../../../src/coverage/coverage.ts';
import { overviewOf } from '../../../src/coverage/overview.ts';
import { sightingsOf } from '../../../src/coverage/sightings.ts';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import { coverageLines } from '../../../src/report/coverage.ts';
import { plainText } from '../../../src/report/line.ts';
import type { Reached } from '../../../src/results/run.ts';
import type { Hit } from '../../../src/runtime/faults.ts';

const reached: Reached = {
  planned: { kill: 3, pause: 1 },
  moments: { vote: true, snapshot: false },
  invariants: { 'one-leader': true, 'same-state': false },
  roles: ['leader', 'follower'],
  workloads: { register: true, bank: false },
};

function fault(hit: Partial<Hit>, rest: Partial<FaultRecord> = {}): FaultRecord {
  return {
    id: 'f1',
    kind: 'kill',
    injectedAt: 1,
    healedAt: 2,
    operationsMet: 4,
    hit: { size: 'one', roles: ['leader'], phase: 'healthy', ...hit },
    resolved: { kind: 'kill' },
    evidence: { effective: true, summary: '', mechanism: '', measurements: null },
    ...rest,
  };
}

const run = {
  reached,
  faults: [
    fault({ moment: 'vote' }),
    fault({ size: 'minority', roles: ['follower', 'leader'] }),
    fault({ phase: 'stalled' }, { operationsMet: 0 }),
  ],
  checkers: {},
};

function coverageOf(...runs: readonly Parameters<typeof sightingsOf>[0][]): Coverage {
  const coverage = new Coverage();
  for (const each of runs) coverage.add(sightingsOf(each));
  return coverage;
}

describe('what a run has reached', () => {
  it('names every situation in which a fault met operations, and those in which it met none', () => {
    expect(sightingsOf(run)).toMatchObject({
      'planned kill': 3,
      'struck kill': 3,
      'shown kill': 3,
      'ambush vote': 1,
      'moment snapshot': 0,
      'met kill one healthy register leader': 1,
      'met kill minority healthy register follower': 1,
      'met kill minority healthy register leader': 1,
      'idle kill one stalled register leader': 1,
    });
  });

  it('is nothing where an older version ran it', () => {
    expect(sightingsOf({ faults: [fault({})], checkers: {} })).toEqual({});
  });
});

describe('what many runs have reached', () => {
  const quiet = { ...run, faults: [] };

  it('knows in how many runs a thing was seen, and in which first', () => {
    const coverage = coverageOf(quiet, run, run);
    expect(coverage.of('struck').get('kill')).toEqual({ times: 6, runs: 2, first: 2 });
    expect(coverage.of('moment').get('snapshot')).toEqual({ times: 0, runs: 0, first: 0 });
  });

  it('is the same whether summed up at once or in parts, and after it was stored', () => {
    const parts = coverageOf(quiet);
    parts.append(Coverage.of(JSON.parse(JSON.stringify(coverageOf(run, quiet)))));
    expect(parts.toJSON()).toEqual(coverageOf(quiet, run, quiet).toJSON());
  });
});

describe('for people', () => {
  const linesOf = (coverage: Coverage): readonly string[] =>
    coverageLines('some-system', overviewOf(coverage)).map(plainText);

  it('says first what was never reached', () => {
    const lines = linesOf(coverageOf(run));
    expect(lines.slice(0, 8)).toEqual([
      'some-system  1 run',
      '',
      '  Never reached',
      '    triggers      snapshot',
      '    injected at   snapshot',
      '    invariants    same-state',
      '    faults        partition, pause, restart, clock, loss, packet, swizzle,',
      '                  kill-at-sync, disk',
    ]);
    expect(lines).toContain('    kill          majority, all; degraded, stalled; bank');
    expect(lines).toContain(
      '    kill               3        3        3        1        1        0        0',
    );
  });

  it('fits 80 columns', () => {
    const widths = linesOf(coverageOf(run)).map(({ length }) => length);
    expect(Math.max(...widths)).toBeLessThanOrEqual(80);
  });

  it('says what a system lacks', () => {
    const bare = { ...run, reached: { ...reached, moments: {}, invariants: {} } };
    const lines = linesOf(coverageOf(bare));
    expect(lines).toContain('    triggers      the system declares none');
    expect(lines).toContain('    invariants    the system declares none');
  });
});
