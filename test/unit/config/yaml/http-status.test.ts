// What `ordeal.yaml` asks of a node over HTTP.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { askClock } from '../../../../src/clients/hooks/http-status.ts';
import type { HookLinks } from '../../../../src/config/definition.ts';

it.each([
  [1_500_000_000_123, 1_500_000_000_123],
  ['2017-07-14T04:40:00.123456789+02:00', 1_500_000_000_123],
  [null, Number.NaN],
])('takes %j for the time %d', async (now, time) => {
  const server = createServer((_, response) => response.end(JSON.stringify({ now })));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = () => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const node = { home: 'n1', addresses: {}, url } as unknown as HookLinks;
  const ask = askClock({ http: '/time', value: '$.now' });
  expect(await ask(node, new AbortController().signal)).toBe(time);
});
