// The choice of the nodes whose files are swept.

import { expect, test } from 'vitest';
import { sweptNodes } from '../../../../src/run/points/files/swept-nodes.ts';
import type { PointSession } from '../../../../src/run/points/session.ts';

const NAMES = ['app-1', 'app-2', 'db'];

test.each([
  [true, undefined, ['app-1']],
  [true, ['files'], ['app-1', 'db']],
  [false, undefined, ['app-1', 'db']],
])('application: %s, --points: %j', (isApplication, points, expected) => {
  const system = {
    recovery: { isApplication },
    implementation: { kind: 'server', stockServers: ['db'] },
  };
  const spec = { nodes: NAMES.length, names: NAMES, exploration: { selection: { points } } };
  const notes = new Set<string>();
  const session = { spec, dependencies: { system }, notes } as unknown as PointSession;
  expect(sweptNodes(session)).toEqual(expected);
  expect(notes.size).toBe(NAMES.length - expected.length);
});
