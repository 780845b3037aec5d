// Reports the promised failovers that the faults of a run do not test.

import type { NodeId } from '../../node/types.ts';
import { votersOf } from '../../system/cluster-map.ts';
import { canFailOver } from '../../system/quorum.ts';
import { promisesFailover, whyFailoverIsUnprovable } from '../../system/replication.ts';
import type { LiveRun } from '../live-run.ts';
import { disruptsLeader, generatesLeaderFaults, rehearsalOf } from './failover.ts';
import type { PreparedRun } from './prepare.ts';

export function reportUntestedPromises(run: PreparedRun, live: LiveRun): void {
  reportUntestable(run, live);
  if (generatesLeaderFaults(run, live)) reportOtherGroups(run, live);
  if (!disruptsLeader(run, live) && !live.reactions.failovers) reportConfiguredNemeses(run);
}

/** Promises that no fault could test. */
function reportUntestable(run: PreparedRun, live: LiveRun): void {
  const { map, target } = live.topology;
  const {
    spec,
    scenarios,
    dependencies: { system, workload },
  } = run;
  const isFull =
    scenarios !== null ||
    (spec.plan === null && spec.profile === null && rehearsalOf(run) !== null);
  if (!isFull || !promisesFailover(system, target) || run.points !== null) return;
  const outsider = unlistedPeer(live);
  const report = (why: string): void => {
    const text = `no failover was tested: ${why}, or set automaticFailover: false`;
    run.doubts.push({ code: 'no-failover', text });
  };
  if (map.isDeclared && !target.isShard && votersOf(target).length === 1)
    report(`the group ${target.name} has only one voter; correct its nodes or voters`);
  else if (map.isDeclared && !canFailOver(target, map) && outsider !== undefined)
    report(
      `the two voters of ${target.name} connect to ${outsider} as to a member; add it to the group's nodes or electedBy`,
    );
  else if (workload.needsNoClient && system.workloads.length === 1 && canFailOver(target, map))
    report('only a write shows that a new leader serves; add a client');
}

/** A service in no group, to which a member connects on a port that the members use among themselves. */
function unlistedPeer({ topology: { map, group }, services }: LiveRun): NodeId | undefined {
  const listed = [...map.gateways, ...map.groups.flatMap(({ nodes }) => nodes)];
  const links = services?.links.filter(({ from }) => group.includes(from)) ?? [];
  const ports = links.flatMap(({ to, port }) => (group.includes(to) ? port : []));
  return links.find(({ to, port }) => !listed.includes(to) && ports.includes(port))?.to;
}

/** A flag may exclude the failover for one run, but a config would do so for all. */
function reportConfiguredNemeses({ spec, dependencies, warnings }: PreparedRun): void {
  const { system, nemeses } = dependencies;
  if (nemeses.length === 0 || nemeses.some(({ failover, stopsLeader }) => failover ?? stopsLeader))
    return;
  if (!promisesFailover(system) || String(spec.nemesis) !== String(system.usualNemeses)) return;
  const text = "the config's nemeses force no failover; add partition, kill or pause";
  warnings.push({ code: 'no-failover', text });
}

/** A run forces a failover of its main group only. */
function reportOtherGroups(run: PreparedRun, { topology: { map } }: LiveRun): void {
  for (const group of map.isDeclared ? map.groups.slice(1) : []) {
    const { system } = run.dependencies;
    const isPromised = !group.isShard && canFailOver(group, map) && promisesFailover(system, group);
    const why = whyFailoverIsUnprovable(system, group, map);
    if (why === null && !isPromised) continue;
    const text =
      why ?? `a run forces no failover of ${group.name}; ordeal sweep --level scenarios does`;
    run.warnings.push({ code: 'no-failover', text, subject: group.name });
  }
}
