// One chunk server, among others that a test speaks for.

import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import type { Body } from '../../../../src/node/types.ts';
import { ChunkServer } from '../../../../systems/file-store/chunk-server.ts';
import { Metadata, type MetadataCommand } from '../../../../systems/file-store/metadata.ts';
import { settingsOf } from '../../../../systems/file-store/settings.ts';
import { ManualEnv, type ManualStorage, settle } from '../../../support/manual-env.ts';

const PEERS = ['n2', 'n3'];

/** It holds chunk 1 under lease 1, with a record. */
async function holder() {
  const env = new ManualEnv({ peers: PEERS });
  const metadata = new Metadata(1);
  const server = new ChunkServer(env, metadata, settingsOf({}, 3));
  const commit = (command: MetadataCommand) => metadata.apply(0, command as Json);
  commit({ f: 'create', path: 'd/a', file: 1 });
  commit({ f: 'extend', path: 'd/a', last: null, holders: ['n2', 'n1'] });
  await server.prepare(1);
  commit({ f: 'begin', chunk: 1, version: 1 });
  const ask = async (body: Body): Promise<Json> => {
    env.takeSent();
    server.serve('n2', { ...body, question: 'q' });
    await settle();
    return env.takeSent()[0]?.body['answer'] ?? null;
  };
  const store = (version: number, at: number, record: number): Promise<Json> =>
    ask({ type: 'store', chunk: 1, version, at, record });
  expect(await store(1, 0, 7)).toBe(true);
  return { env, metadata, server, commit, ask, store };
}

/** With one bit of it flipped, in the record. */
function damage(storage: ManualStorage): void {
  const text = storage.read('chunk-1') ?? '';
  storage.replace('chunk-1', text.replace('"record":7', '"record":5'));
}

describe('a holder', () => {
  it('takes nothing under the old lease once it has given its copy for the next', async () => {
    const { ask, store } = await holder();
    expect(await ask({ type: 'copy', chunk: 1, version: 2, since: 1 })).toEqual([[0, 7]]);
    expect(await store(1, 1, 8)).toBe(false);
    expect(await store(2, 1, 8)).toBe(true);
  });

  it('that was left out for a while gets the chunk anew, though its copy has the version', async () => {
    const { env, server, commit, ask } = await holder();
    commit({ f: 'plan', chunk: 1, version: 1, holders: PEERS });
    await ask({ type: 'copy', chunk: 1, version: 2, since: 1 });
    commit({ f: 'begin', chunk: 1, version: 2 });
    commit({ f: 'plan', chunk: 1, version: 2, holders: ['n2', 'n1'] });
    const prepared = server.prepare(1);
    expect(server.report().ready).toEqual([]);
    const asked = env.takeSent();
    expect(asked.map(({ dest, body }) => [dest, body.type])).toEqual(PEERS.map((n) => [n, 'copy']));
    const question = asked[0]?.body['question'] ?? null;
    server.serve('n2', {
      type: 'answer',
      question,
      answer: [
        [0, 7],
        [1, 9],
      ],
    });
    await prepared;
    expect(server.report().ready).toEqual([[1, 3]]);
    expect(server.copies.records(1)).toEqual([
      [0, 7],
      [1, 9],
    ]);
  });

  it('gives nobody a damaged copy, and says that it has none', async () => {
    const { env, server, ask } = await holder();
    damage(env.storage);
    expect(await ask({ type: 'copy', chunk: 1, version: 2, since: 1 })).toBeNull();
    expect(server.report().damaged).toEqual([[1, 1]]);
  });

  it('removes what no file needs any more, also after a crash', async () => {
    const { env, metadata, commit } = await holder();
    const storage = env.storage.afterCrash();
    const next = new ManualEnv({ peers: PEERS, storage });
    const server = new ChunkServer(next, metadata, settingsOf({}, 3));
    server.collect();
    expect(server.copies.present).toEqual([1]);
    commit({ f: 'delete', path: 'd/a' });
    expect(server.orphans).toBe(1);
    server.collect();
    expect(storage.read('chunk-1')).toBeNull();
    expect(server.orphans).toBe(0);
  });
});
