// What a hunt samples besides the load.

import { expect, it } from 'vitest';
import { borne } from '../../../src/faults/assumptions.ts';
import { nemesesFor } from '../../../src/faults/possible.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { specOfSeed } from '../../../src/search/simulate-seed.ts';
import { planHunt } from '../../../src/spec/plan-hunt.ts';

function specsOf(request, changes = {}) {
  const { first } = planHunt(request, bundled, 1);
  return Array.from({ length: 150 }, (_, seed) =>
    specOfSeed({ ...first, spec: { ...first.spec, seed }, ...changes }, bundled),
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
