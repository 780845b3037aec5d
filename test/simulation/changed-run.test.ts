// What is stored and shown of a run in which a node was replaced and all were upgraded.

import { expect, it } from 'vitest';
import { pageModel } from '../../src/report/html/page-model.ts';
import { readMetrics } from '../../src/report/stored/node-lines.ts';
import { readReportData } from '../../src/report/stored/read-run.ts';
import { serviceResults } from '../../src/run/summaries/service-results.ts';
import { Follower } from '../../src/serve/follow.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const targets = { select: 'nodes', nodes: ['n1'] };
const plan = [
  { id: 'f1', kind: 'membership', at: 2_000, until: 3_000, targets, params: { change: 'replace' } },
  { id: 'f2', kind: 'upgrade', at: 5_000, until: 7_000, params: { to: '2' } },
];

it('results, metrics, the report and the live view follow the members', async () => {
  const directory = temporaryFolder('changed');
  const spec = runSpec({ nodes: 3, rate: 20, plan, liveness: 'core' });
  const { results } = await simulate(spec, { directory });
  const members = ['n2', 'n3', 'n4'];
  expect(results.verdict).toBe('valid');
  expect(Object.keys(results.nodes)).toEqual(members);
  const { core, broken } = results.liveness;
  expect([...core, ...Object.keys(broken)].sort()).toEqual(members);

  const [{ injectedAt, healedAt }] = results.faults;
  const timesOf = (node) =>
    readMetrics(directory).samples.flatMap((line) => (line.node === node ? line.time : []));
  expect(timesOf('n1').at(-1)).toBeLessThanOrEqual(healedAt);
  expect(timesOf('n4')[0]).toBeGreaterThan(injectedAt);

  const { nodes, statuses, faults, logs } = pageModel(readReportData(directory, directory));
  expect(nodes).toEqual(['n1', ...members]);
  expect(faults.map((fault) => nodes.filter((node) => fault.nodes.includes(node)))).toEqual([
    ['n1', 'n4'],
    members,
  ]);
  const lane = statuses.filter(({ node }) => node === 'n4');
  const shown = lane.flatMap(({ version, membership }) => version ?? membership ?? []);
  expect([...new Set(shown)]).toEqual(['spare', '1', '2']);
  expect(logs.some(({ node }) => node === 'n4')).toBe(true);

  const live = new Follower(directory).look().nodes;
  expect(live.map(({ node }) => node)).toEqual(nodes);
  expect(live[0].role).toBe('removed');

  const observed = { services: nodes, nodes, links: [], requested: new Set() };
  expect(serviceResults(observed, results.faults.slice(0, 1)).withoutFault).toEqual(['n2', 'n3']);
});
