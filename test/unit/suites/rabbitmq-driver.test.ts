// The RabbitMQ driver's names, errors and AMQP 1.0 decoder.

import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { accessProblem, isMissingQueue } from '../../../suites/rabbitmq/connect.ts';
import { queueOf } from '../../../suites/rabbitmq/declare.ts';
import { draft } from '../../../suites/rabbitmq/draft.ts';
import { facts } from '../../../suites/rabbitmq/facts.ts';
import {
  composite,
  decode,
  frame,
  framesOf,
  string,
  uint,
} from '../../../suites/rabbitmq/leader/codec.ts';

it('maps only the first key to the main queue, also on an attached cluster', () => {
  expect(['k1', 'ordeal-x7-k1', 'k11', 'ordeal-k1-k2'].map(queueOf)).toEqual([
    'ordeal-k1',
    'ordeal-k1',
    'ordeal-k11',
    'ordeal-ordeal-k1-k2',
  ]);
});

it('does not take an unreachable queue for a lost one', () => {
  expect(isMissingQueue(new Error("NOT_FOUND - no queue 'q' in vhost '/'"))).toBe(true);
  expect(isMissingQueue(new Error("NOT_FOUND - home node 'a' of durable queue 'q' is down"))).toBe(
    false,
  );
});

it.each([
  ['ACCESS_REFUSED - Login was refused', 'the server refused the login'],
  [
    "ACCESS_REFUSED - write access to exchange 'amq.default' refused",
    'the user lacks a permission',
  ],
  [
    'Expected ConnectionOpenOk; got <ConnectionClose channel:0>',
    'the server refused the virtual host',
  ],
  ['read ECONNRESET', undefined],
])('classifies %s', (text, cause) => {
  expect(accessProblem(new Error(text))?.message.split(':')[0]).toBe(cause);
});

it('decodes a map in the short encodings, and skips its numbers and arrays', () => {
  const hex = '005377 c11e06 a1016e 800000000000000005 a10172 e00401a10161 a1016c a10361 4062';
  expect(decode(Buffer.from(hex.replaceAll(' ', ''), 'hex'))).toEqual([
    { code: 0x77, value: { n: null, r: null, l: 'a@b' } },
  ]);
});

it('reassembles frames from single bytes, without headers and heartbeats', async () => {
  const open = frame('amqp', composite(0x10, uint(7), string('node')));
  const bytes = Buffer.concat([Buffer.from('AMQP\0\x01\0\0'), frame('amqp'), open]);
  const frames = [];
  for await (const body of framesOf(Readable.from([...bytes].map((byte) => Buffer.of(byte)))))
    frames.push(decode(body));
  expect(frames).toEqual([[{ code: 0x10, value: [null, 'node'] }]]);
});

it.each([
  ['{"ha-mode": "all"}', { queueType: 'classic' }],
  ['net_ticktime = 20', undefined],
])('drafts the type of queue that %s applies to', (settings, client) => {
  const services = [{ settings, replicas: 3 }] as never;
  expect(draft(services, services).client).toEqual(client);
});

it('names the losses that automatic acknowledgements excuse as a limit', () => {
  expect(facts.client.unchecked({})).toEqual([]);
  expect(facts.client.unchecked({ acks: 'auto' })).toMatchObject([{ workload: 'total-queue' }]);
});
