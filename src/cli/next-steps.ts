// The last lines of `ordeal init`: the steps of docs/clusters/gate.md.

import { installerIn } from '../base/drivers.ts';
import { type ConfigDraft, DOCS } from '../config/draft-config.ts';
import { type Line, span } from '../report/line.ts';
import { commandLine } from '../report/repeat-command.ts';
import { plainMap } from '../system/cluster-map.ts';
import { impossibleFailover } from '../system/list-claims.ts';
import { usualNodes } from '../system/node-names.ts';
import { declaredMap, isReplicated } from '../system/replication.ts';
import type { System } from '../system/system.ts';

/** `system` is the draft as it was loaded. It decides which commands Ordeal would accept. */
export function nextSteps(draft: ConfigDraft, system: System): readonly Line[] {
  const { name, hasClient, isCluster, isApplication, shortensDetectors, preparations = [] } = draft;
  const ordeal = (command: string, flags: readonly string[], purpose: string): Line => [
    span('command', commandLine([command, system.name, ...flags])),
    ` ${purpose}`,
  ];
  const { missingPackages = [] } = system;
  const install = span('command', [installerIn(process.cwd()), ...missingPackages].join(' '));
  const [lacking, guide] = isApplication
    ? ['actions and checks', 'applications/README.md']
    : ['a client', 'clusters/README.md'];
  const nodes = usualNodes(system.nodes);
  const map = declaredMap(system, nodes, {}) ?? plainMap(nodes);
  const needsWrites = !hasClient && impossibleFailover(system, map, true).length > 0;
  const reason = needsWrites
    ? 'without writes, no run can test the promised failover'
    : 'until then, only recovery is checked';
  const level = isCluster && isReplicated(system, nodes, {}) ? 'scenarios' : 'core';
  const tests = [
    ordeal('run', [], 'for a first test under faults'),
    ordeal('sweep', ['--level', level], 'to gate pull requests'),
    ordeal(
      'sweep',
      ['--budget', '1h', ...(shortensDetectors ? ['--failure-detectors', 'configured'] : [])],
      'every night',
    ),
  ];
  return [
    ...(hasClient ? [] : [[`add ${lacking} to ${name}; ${reason}`]]),
    ...preparations.map(({ command, purpose }) => [span('command', command), ` ${purpose}`]),
    ...(missingPackages.length === 0 ? [] : [[install, ' to install the client’s dependencies']]),
    ordeal('validate', [], 'to check the config'),
    ...(needsWrites ? [] : tests),
    [`read ${DOCS}/${draft.guide ?? guide} for each step, and what to do with a finding`],
  ];
}
