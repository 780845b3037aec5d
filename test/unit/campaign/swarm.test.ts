// Following a Swarm job through a fake engine.

import { expect, it } from 'vitest';
import { makeBlob } from '../../../src/campaign/blob.ts';
import { frameBlob } from '../../../src/campaign/blob-frames.ts';
import { Submission } from '../../../src/campaign/submission.ts';
import { runSwarmJob } from '../../../src/campaign/submit-swarm.ts';
import type { Engine } from '../../../src/runtime/docker/engine/engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { judged, planOfSeeds, ran, summaryOf } from './support/campaigns.ts';

const { plan } = planOfSeeds(1);

function logOf(verdict: 'valid' | 'invalid'): Buffer {
  const results = plan.cells.map(({ id }) => ran(id, judged(verdict)));
  const blob = makeBlob({ plan, shard: '1/1', startedAt: '', wallMs: 1, results });
  const text = Buffer.from(frameBlob(JSON.stringify(blob)).join('\n'));
  const header = Buffer.from([1, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(text.length, 4);
  return Buffer.concat([header, text]);
}

it.each(['failed', 'shutdown'])(
  'a retry does not hide the violation of a %s task',
  async (state) => {
    const docker = {
      createService: async () => ({ id: 'job' }),
      getService: () => ({ remove: async () => undefined }),
      listNodes: async () => [],
      listTasks: async () =>
        ['complete', state].map((State) => ({ ID: State, NodeID: 'a', Status: { State } })),
      getTask: (id: string) => ({ logs: async () => logOf(id === state ? 'invalid' : 'valid') }),
    };
    const folder = temporaryFolder('swarm');
    const submission = new Submission({
      ...{ plan, shards: 1, out: folder, folder, today: '', note: () => undefined },
      signal: new AbortController().signal,
      clock: {
        now: () => 0,
        setTimer(_, callback) {
          setImmediate(callback);
          return { cancel: () => undefined };
        },
      },
    });
    const job = { name: 'x', image: 'x', command: [], env: {}, mounts: [] };
    const limits = { shards: 1, together: 1, attemptsMax: 2, deadlineMs: 60_000 };
    await runSwarmJob({ docker } as unknown as Engine, { ...job, ...limits }, submission);
    expect(submission.unfinished()).toEqual([]);
    expect(summaryOf(plan, submission.results()).exitCode).toBe(1);
  },
);
