// What a hunt samples besides the load.

import { expect, it } from 'vitest';
import { hold } from '../../../nemeses/hold/hold.ts';
import { createRandom } from '../../../src/base/random.ts';
import { toleranceOf } from '../../../src/config/disks.ts';
import { borne } from '../../../src/faults/assumptions.ts';
import { nemesesFor } from '../../../src/faults/possible.ts';
import { registryFor } from '../../../src/registry/open.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { specOfSeed } from '../../../src/search/simulate-seed.ts';
import { planHunt } from '../../../src/spec/plan-hunt.ts';
import { dualWriteProject } from '../../support/dual-write.ts';

function specsOf(request, changes = {}, registry = bundled) {
  const { first } = planHunt(request, registry, 1);
  return Array.from({ length: 150 }, (_, seed) =>
    specOfSeed({ ...first, spec: { ...first.spec, seed }, ...changes }, registry),
  );
}

const usedBy = (specs) => [...new Set(specs.flatMap(({ nemesis }) => nemesis))];

it('uses the adversaries and the changes that a system supports', () => {
  const used = usedBy(specsOf({ system: 'raft-kv' }));
  expect(used).toEqual(
    expect.arrayContaining(['hold', 'power-after-send', 'rounds', 'membership']),
  );
  expect(used).not.toContain('connection');
  expect(usedBy(specsOf({ system: 'two-phase-commit' }))).not.toContain('membership');
});

it('adds nothing to requested nemeses, or to a search over seeds', () => {
  expect(usedBy(specsOf({ system: 'raft-kv', nemesis: ['kill'] }))).toEqual(['kill']);
  expect(usedBy(specsOf({ system: 'raft-kv' }, { isHunt: false }))).not.toContain('hold');
});

it('needs no list of nemeses for a single node', () => {
  const used = usedBy(specsOf({ system: 'raft-kv', nodes: 1 }));
  expect(used).toContain('kill');
  expect(used).not.toContain('partition');
});

it.each([...bundled.systems])('stays within the assumptions of %s', (name, system) => {
  // The planned nemeses identify a corpus and a campaign's cell.
  expect(planHunt({ system: name }, bundled, 1).first.spec.nemesis).toEqual(nemesesFor(system));
  for (const { nemesis, options } of specsOf({ system: name })) {
    expect(borne(nemesis, system, options)).toEqual(nemesis);
  }
});

it.each([
  [[], false],
  [['/app/node_modules'], false],
  [['/data'], true],
])('with the volumes %j, uses storage faults on servers: %s', async (volumes, isUsed) => {
  const registry = await registryFor(['orders'], `${dualWriteProject(volumes)}/ordeal.yaml`);
  const used = usedBy(specsOf({ system: 'orders' }, {}, registry));
  for (const name of ['disk', 'kill-at-sync', 'power']) expect(used.includes(name)).toBe(isUsed);
  expect(used).toEqual(expect.arrayContaining(['kill', 'connection', 'hold']));
  expect(used).not.toContain('rounds');
});

it('does not only restart servers while it holds their connections', () => {
  const random = createRandom(1);
  const faults = Array.from({ length: 50 }, () => hold.draw(random, ['n1'], toleranceOf({}, true)));
  expect(faults.map(({ params }) => params.actions.join())).not.toContain('restart');
});
