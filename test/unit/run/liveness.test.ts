// Who is left in peace by the liveness phase: nodes that suffice for the system to serve, and
// nobody more.

import { expect, test } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import type { NodeId } from '../../../src/node/types.ts';
import { drawCore } from '../../../src/run/liveness.ts';
import { coreOf } from '../../../src/run/parts.ts';
import type { Capabilities } from '../../../src/runtime/types.ts';
import type { NodeStatus, System } from '../../../src/system/system.ts';
import { primaryBackup } from '../../../systems/primary-backup/index.ts';
import { regionalKv } from '../../../systems/regional-kv/index.ts';
import { runSpec } from '../../support/run-spec.ts';

const available = { available: true } as const;
const capabilities = { kill: available, pause: available, 'cut-links': available } as Capabilities;

/** The cores that ten seeds draw. */
function drawCores(system: System, nodes: number, statuses: ReadonlyMap<NodeId, NodeStatus>) {
  const names = Array.from({ length: nodes }, (_, place) => `n${place + 1}`);
  const core = coreOf(system, runSpec({ system: system.name, nodes }));
  if (typeof core !== 'function') throw new Error('it says which nodes, not how many');
  return Array.from({ length: 10 }, (_, seed) => {
    const suffices = (some: readonly NodeId[]) => core(some, statuses);
    const drawn = drawCore(names, names, suffices, capabilities, createRandom(seed));
    expect([...(drawn?.core ?? []), ...Object.keys(drawn?.broken ?? {})].sort()).toEqual(names);
    return drawn?.core ?? [];
  });
}

const among = (nodes: readonly NodeId[], core: readonly NodeId[]): number =>
  nodes.filter((node) => core.includes(node)).length;

test('of regional-kv a majority of each zone is left', () => {
  const cores = drawCores(regionalKv, 9, new Map());
  for (const core of cores) {
    const zones = [1, 2, 3].map((first) => [`n${first}`, `n${first + 3}`, `n${first + 6}`]);
    expect(zones.map((zone) => among(zone, core))).toEqual([2, 2, 2]);
  }
  expect(new Set(cores.map(String)).size).toBeGreaterThan(1);
});

test('of primary-backup two of the view service are left, and one node that has everything', () => {
  const telling = (number: number, primary: NodeId, backups: readonly NodeId[]): NodeStatus => ({
    ...{ role: 'view-follower', leader: null },
    details: { established: { number, primary, backups } },
  });
  const statuses = new Map([
    ['n1', telling(7, 'n5', ['n7'])],
    ['n2', telling(6, 'n4', ['n5', 'n6', 'n7'])],
  ]);
  const cores = drawCores(primaryBackup, 7, statuses);
  for (const core of cores) {
    const [service, having, others] = [
      ['n1', 'n2', 'n3'],
      ['n5', 'n7'],
      ['n4', 'n6'],
    ];
    expect([service, having, others].map((nodes) => among(nodes, core))).toEqual([2, 1, 0]);
  }
  expect(new Set(cores.map(String)).size).toBeGreaterThan(1);
});

test('where too many disks are damaged there is no core', () => {
  const names = ['n1', 'n2', 'n3'];
  const draw = (undamaged: readonly NodeId[]) =>
    drawCore(names, undamaged, ({ length }) => length >= 2, capabilities, createRandom(1));
  expect(draw(['n3'])).toBeNull();
  expect(draw(['n1', 'n3'])?.core).toEqual(['n1', 'n3']);
});
