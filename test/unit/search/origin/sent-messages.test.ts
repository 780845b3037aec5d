import { expect, it } from 'vitest';
import { SentMessages } from '../../../../src/search/origin/sent-messages.ts';

function send(
  messages: SentMessages,
  id: number,
  arrivals: number[],
  src = 'n1',
  dest = 'n2',
): void {
  const message = { id, src, dest, body: { type: 'append' } };
  messages.record({ ...message, event: 'sent', time: 0 });
  for (const time of arrivals) messages.record({ ...message, event: 'received', time });
}

it.each([
  ['monitor', false],
  ['ordeal', false],
  ['(harness)', true],
])('omits the traffic of %s', (harness, usesTcp) => {
  const messages = new SentMessages(usesTcp);
  send(messages, 0, [1], harness, 'n1');
  send(messages, 1, [1], 'n1', harness);
  send(messages, 2, [1], 'c0', 'n1');
  expect(messages.until(9).map(({ id }) => id)).toEqual([2]);
});

it('marks the messages that arrived late or twice before the violation', () => {
  const messages = new SentMessages(false);
  for (const [id, arrivals] of [[1], [50], [1, 2], [1, 200]].entries())
    send(messages, id, arrivals);
  expect(messages.until(99).map(({ trouble }) => trouble)).toEqual([
    null,
    'late',
    'duplicated',
    null,
  ]);
});
