// Counts the blocks that a program runs, and reports them just before its thread is terminated.

import { BlockCounter } from '../../../../base/block-counter.ts';
import { hook } from '../../../../base/hook.ts';
import type { Channel } from './channel.ts';
import { binding } from './internals.ts';

// The program may replace these.
const { parse, stringify } = JSON;

/** Uses the binding, because `node:inspector` must not be loaded before the fence. */
export function countBlocks(channel: Channel): void {
  const { Connection } = binding('inspector');
  let lastMessage = '';
  const connection = new Connection((message: string) => {
    lastMessage = message;
  });
  const dispatch = connection.dispatch.bind(connection);
  const counter = new BlockCounter((method, params) => {
    dispatch(stringify({ id: 1, method, params }));
    return parse(lastMessage).result;
  });
  hook(channel, 'onClose', () => channel.send(['blocks', counter.take()]));
}
