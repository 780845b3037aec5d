// The client of the pg-boss suite when its connection closes during an operation.

import pg from 'pg';
import { PgBoss } from 'pg-boss';
import { afterEach, expect, it, vi } from 'vitest';
import { startBoss } from '../../../suites/pg-boss/boss.ts';
import config from '../../../suites/pg-boss/ordeal.config.ts';

afterEach(() => vi.restoreAllMocks());

it('disconnects and sends no job if it is closed while connecting', async () => {
  vi.spyOn(pg.Client.prototype, 'connect').mockResolvedValue();
  vi.spyOn(PgBoss.prototype, 'start').mockResolvedValue();
  const query = vi.spyOn(pg.Client.prototype, 'query').mockResolvedValue({ rows: [] });
  const end = vi.spyOn(pg.Client.prototype, 'end').mockResolvedValue();
  const links = { address: () => ({ host: '127.0.0.1', port: 0 }), options: {} };
  const client = config.systems[0].client(links);

  const enqueued = client['total-queue'].enqueue('k1', 1);
  client.close();
  await Promise.allSettled([enqueued]);

  expect(query).not.toHaveBeenCalled();
  expect(end).toHaveBeenCalledOnce();
});

it('does not report a failed fetch as an empty queue', async () => {
  vi.spyOn(PgBoss.prototype, 'start').mockResolvedValue();
  const query = vi
    .fn()
    .mockResolvedValueOnce({ rows: [{ name: 'k1', table: 'job', policy: 'standard' }] })
    .mockRejectedValueOnce(new Error('Connection terminated'));
  const boss = await startBoss({ query });
  await expect(boss.fetch('k1')).rejects.toThrow('Connection terminated');

  query.mockResolvedValue({ rows: [] });
  expect(await boss.fetch('k1')).toBeUndefined();
});
