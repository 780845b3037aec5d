// A few operations on one register, and what has to come of them: every client of registers is
// tried by it.

import { expect } from 'vitest';
import type { Client, Completion, Invocation } from '../../src/system/system.ts';

const STORY: readonly (readonly [Omit<Invocation, 'key'>, Completion['type'], unknown?])[] = [
  [{ f: 'read' }, 'ok', null],
  [{ f: 'write', value: 5 }, 'ok'],
  [{ f: 'read' }, 'ok', 5],
  [{ f: 'cas', value: [4, 6] }, 'fail'],
  [{ f: 'cas', value: [5, 6] }, 'ok'],
  [{ f: 'cas', value: [null, 7] }, 'fail'],
  [{ f: 'read' }, 'ok', 6],
];

export async function tellStory(client: Client, key = 'k1'): Promise<void> {
  const told: unknown[] = [];
  for (const [operation] of STORY) {
    const { type, ...rest } = await client.invoke({ ...operation, key });
    told.push(type === 'ok' && 'value' in rest ? [operation, type, rest.value] : [operation, type]);
  }
  expect(told).toEqual(STORY);
}
