// Small nodes that speak Maelstrom's protocol, each with one optional planted bug.
//
//   npx --no ordeal maelstrom demo
//   npx --no ordeal run broadcast --config examples/maelstrom/ordeal.config.ts --option mistake=tells-once

import { defineConfig, type Finding, type MaelstromSettings, maelstrom } from 'ordeal';

const PROTOCOL = 'docs/simulator/maelstrom.md';

type Trial = Pick<Finding, 'nemesis' | 'plan'> & Required<Pick<Finding, 'settings'>>;

/** A program that serves one workload, with the mistake that it can make. */
function example(
  name: string,
  workload: NonNullable<MaelstromSettings['workloads']>[number],
  mistake: { readonly name: string; readonly shows: string; readonly violation: string },
  { settings, ...faults }: Trial,
) {
  const finding = { workload, ...faults, source: PROTOCOL };
  return maelstrom(new URL(`./${name}.mjs`, import.meta.url).pathname, {
    name,
    nodes: 3,
    workloads: [workload],
    options: [
      {
        name: 'mistake',
        summary: 'the planted bug to enable',
        default: 'none',
        choices: ['none', mistake.name],
      },
    ],
    args: ({ mistake: made }) => ['--mistake', String(made)],
    findings: [
      {
        ...finding,
        name: 'right',
        shows: 'without the bug, the history is valid',
        violation: null,
        settings,
      },
      { ...finding, ...mistake, settings: { ...settings, options: { mistake: mistake.name } } },
    ],
  });
}

const short = { timeLimitMs: 5_000, rate: 50 };

export default defineConfig({
  systems: [
    example(
      'echo',
      'echo',
      { name: 'shortens', shows: 'long strings are truncated', violation: 'echo/wrong-echo' },
      { nemesis: [], settings: { ...short, nodes: 1 } },
    ),
    example(
      'unique-ids',
      'unique-ids',
      {
        name: 'forgets-its-life',
        shows: 'a node reuses identifiers after a restart',
        violation: 'unique-ids/duplicate-id',
      },
      { nemesis: ['kill'], settings: short },
    ),
    example(
      'broadcast',
      'broadcast',
      {
        name: 'tells-once',
        shows: 'messages sent during a partition never arrive',
        violation: 'convergence/not-converged',
      },
      {
        nemesis: ['partition'],
        settings: short,
        plan: [
          { id: 'f1', kind: 'partition', at: 1_000, until: 4_000, params: { shape: 'one-node' } },
        ],
      },
    ),
    example(
      'counter',
      'g-counter',
      {
        name: 'shares-a-key',
        shows: 'two nodes read the same value, and one of their writes is lost',
        violation: 'final-count/wrong-count',
      },
      { nemesis: ['pause'], settings: { ...short, rate: 200 } },
    ),
    example(
      'kafka',
      'kafka',
      {
        name: 'appends-blindly',
        shows: 'two nodes append concurrently, and one of the messages is lost',
        violation: 'kafka/inconsistent-offsets',
      },
      { nemesis: ['pause'], settings: { ...short, rate: 200 } },
    ),
  ],
});
