// When a partition that stopped no message makes a run unknown.

import { expect, it } from 'vitest';
import { doubtMessages, warnOfMessages } from '../../../src/run/live/message-doubts.ts';
import { ServiceUse } from '../../../src/run/live/service-use.ts';

const NOTE =
  'the partition could not affect the nodes: they used seq-kv and sent no messages to each other';

function useOf(...links: string[]): ServiceUse {
  const use = new ServiceUse(['n0', 'n1']);
  for (const link of links) {
    const [src, dest] = link.split(' ');
    use.record({ time: 0, event: 'sent', id: 0, src, dest, body: { type: 'read' } });
  }
  return use;
}

it.each([
  ['only a service', useOf('c0 n0', 'n0 seq-kv', 'seq-kv n0', 'n0 n0', 'n0 c0'), 0, [], [NOTE]],
  ['a service and another node', useOf('n0 seq-kv', 'n0 n1'), 0, ['no-message-cut'], []],
  ['only clients', useOf('c0 n0', 'n0 c0'), 0, ['no-message-cut'], []],
  ['a name that is no service', useOf('n0 seq_kv'), 0, ['no-message-cut'], []],
  ['anything, without --like-maelstrom', null, 0, ['no-message-cut'], []],
  ['only a service, without a partition', useOf('n0 seq-kv'), null, [], []],
  ['another node, over a cut link', useOf('n0 n1'), 1, [], []],
])('nodes that send to %s', (_, serviceUse, cut, codes, notes) => {
  const context = { cluster: { links: { messagesCut: () => cut } }, workload: {}, serviceUse };
  expect(doubtMessages(context).map(({ code }) => code)).toEqual(codes);
  expect(warnOfMessages(context).map(({ text }) => text)).toEqual(notes);
});
