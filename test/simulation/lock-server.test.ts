// The bundled lock-server in virtual time, with the whole run around it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { drawProfile } from '../../src/search/swarm.ts';
import { LockError } from '../../systems/lock-server/commands.ts';
import { lockServer } from '../../systems/lock-server/index.ts';
import { simulate } from '../support/bundled.ts';
import { findSeed } from '../support/find-seed.ts';
import { HUNTED, lockServerSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { scaled, slowTest } from '../support/tiers.ts';
import { findsPlantedBugs } from './support/planted-bugs.ts';

async function observe(spec, options = {}) {
  const ops = [];
  const { results } = await simulate(spec, { ...options, observer: { op: (op) => ops.push(op) } });
  return { results, ops };
}

/** The next event of the same client. */
const nextOf = (op, ops) =>
  ops.slice(ops.indexOf(op) + 1).find(({ process }) => process === op.process);

test.each(lockServer.workloads)(
  'the correct system is never blamed, in the usual world and in rough ones: %s',
  async (workload) => {
    for (let seed = 1; seed <= scaled(3); seed++) {
      for (const roughness of ['calm', 'swarm'] as const) {
        const profile = drawProfile(roughness, seed);
        const { results } = await simulate(lockServerSpec({ workload, seed, profile }));
        expect({ seed, roughness, verdict: results.verdict }).not.toMatchObject({
          verdict: 'invalid',
        });
        expect(results.doubts.filter(({ code }) => code === 'node-exited')).toEqual([]);
        expect(results.operations.ok).toBeGreaterThan(20);
      }
    }
  },
);

test('an acquire that was granted and expired before its cancellation is indeterminate', async () => {
  const parts = { workload: 'lock', nemesis: ['partition', 'kill', 'pause', 'clock'] };
  const { outcomes } = await findSeed(
    async (seed) => {
      const spec = lockServerSpec({ ...parts, seed, options: { leaseMs: 300 } });
      const cancelled = new Map();
      const expired = new Set();
      const { results, ops } = await observe(
        { ...spec, profile: drawProfile('swarm', seed) },
        {
          onMessage({ event, src, dest, body }) {
            if (body.type === 'cancel') cancelled.set(`${src} ${body.msg_id}`, body.owner);
            if (event !== 'received' || body.code !== LockError.lockLost) return;
            expired.add(cancelled.get(`${dest} ${body.in_reply_to}`));
          },
        },
      );
      expect(results.verdict).toBe('valid');
      const acquires = ops.filter(
        ({ f, type, value }) => f === 'acquire' && type === 'invoke' && expired.has(value.owner),
      );
      return { outcomes: acquires.map((op) => nextOf(op, ops).type) };
    },
    ({ outcomes }) => outcomes.length > 0,
    122,
  );
  expect(new Set(outcomes)).toEqual(new Set(['info']));
});

slowTest(
  'the order by timestamp survives faults, but not wrong clocks',
  {
    timeout: 60_000,
  },
  async () => {
    const verdicts: string[] = [];
    const common = { workload: 'lock-queue', options: { ordering: 'timestamp' } };
    for (let seed = 1; seed <= 6; seed++) {
      const faults = await simulate(
        lockServerSpec({ ...common, seed, nemesis: ['partition', 'kill'] }),
      );
      expect({ seed, verdict: faults.results.verdict }).toEqual({ seed, verdict: 'valid' });
      const skewed = await simulate(
        lockServerSpec({ ...common, seed, nemesis: ['clock'], timeLimitMs: 20_000 }),
      );
      verdicts.push(skewed.results.verdict);
    }
    expect(verdicts).toContain('invalid');
  },
);

findsPlantedBugs(lockServer, lockServerSpec);

test('a log that is behind catches up, however many leases have run out meanwhile', async () => {
  // A leader that proposed each expiry repeatedly would add entries faster than it commits them.
  const directory = temporaryFolder('leases');
  const nemesis = ['partition', 'kill', 'pause', 'packet', 'clock', 'loss', 'swizzle', 'restart'];
  const { results } = await simulate(
    lockServerSpec({
      ...{ workload: 'fenced-register', seed: 40_008, profile: 'swarm', liveness: 'core' },
      ...{ nemesis: [...nemesis, 'disk', 'kill-at-sync'], nodes: 5, concurrency: 26 },
      ...{ timeLimitMs: 15_000, operationTimeoutMs: 5_258, operationsPerKeyMax: 200 },
      ...{ shape: { bursts: true, readPercent: 18 } },
      options: {
        ...{ leaseMs: 930, lockDelayMs: 29 },
        ...{ keepEntries: 64, entriesPerMessage: 3, messagesInFlight: 3 },
      },
    }),
    { directory },
  );
  expect(results.verdict).toBe('valid');
  const log = Object.keys(results.nodes)
    .map((id) => readFileSync(join(directory, `nodes/${id}.log`), 'utf8'))
    .join('');
  const terms = log
    .split('"became-leader"')
    .map((term) => term.match(/"lease":.*"generation":"[^"]*"/g) ?? []);
  // More expiries in one term than the nine entries that can be in flight, each proposed once.
  const backlog = terms.reduce((a, b) => (b.length > a.length ? b : a));
  expect(backlog.length).toBeGreaterThan(9);
  expect(new Set(backlog).size).toBe(backlog.length);
});

test('a queue moves on though many of those in it got no answer for a while', async () => {
  // A client that stopped waiting would still get the lock, and block the queue for a whole lease.
  const { results, ops } = await observe(
    lockServerSpec({
      ...{ workload: 'lock-queue', nemesis: HUNTED, seed: 381_655_715, timeLimitMs: 15_000 },
      ...{ concurrency: 24, rate: 46, operationsPerKeyMax: 200, shape: { keySkew: 4 } },
      options: { lockDelayMs: 63, snapshotEntries: 290, keepEntries: 2, entriesPerMessage: 22 },
      profile: 'swarm',
      liveness: 'core',
    }),
  );
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  const unanswered = ops.filter(({ f, error }) => f === 'await' && error?.code === 'no-reply');
  const stillWaiting = unanswered.filter((op) => nextOf(op, ops)?.f === 'await');
  expect(new Set(stillWaiting.map(({ process }) => process)).size).toBeGreaterThan(5);
});
