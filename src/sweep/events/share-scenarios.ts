// Divides the scenarios of a gate among its workloads.

import { stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { hasTarget } from '../../../nemeses/scenario/targets.ts';
import { faultsOfScenario, lengthOf, scenarioPoint } from './scenario-points.ts';

/** By scenario, the workload of each of its turns. */
export type ScenarioWorkloads = Readonly<Record<string, readonly string[]>>;

/**
 * Deals out the scenarios, so that each workload gets some of every sort. A workload that still lacks a
 * nemesis repeats the shortest scenario with it. `first` has run with the first workload.
 */
export function shareScenarios(
  scenarios: readonly string[],
  first: string,
  workloads: readonly string[],
): ScenarioWorkloads {
  const sortOf = (name: string): string => `${hasTarget(name)} ${nemesesOf(name).join()}`;
  const sorts = [...new Set([first, ...scenarios].map(sortOf))];
  const dealt = [...new Set([first, ...scenarios])].sort(
    (a, b) => sorts.indexOf(sortOf(a)) - sorts.indexOf(sortOf(b)),
  );
  const shares = new Map(
    dealt.map((name, index) => [name, [workloads[index % workloads.length] as string]]),
  );
  const ofMain = scenarios.filter((name) => !hasTarget(name) && isOrdinary(name));
  const costOf = (name: string): number =>
    lengthOf(scenarioPoint(name, true)) * (shares.get(name)?.length ?? 1);
  // A scenario with a rare nemesis often has a common one too.
  const users = [...new Set(ofMain.flatMap(nemesesOf))]
    .map((nemesis) => ofMain.filter((name) => nemesesOf(name).includes(nemesis)))
    .sort((a, b) => a.length - b.length);
  for (const names of users) {
    for (const workload of workloads) {
      if (names.some((name) => shares.get(name)?.includes(workload))) continue;
      const cheapest = names.reduce((a, b) => (costOf(b) < costOf(a) ? b : a));
      shares.get(cheapest)?.push(workload);
    }
  }
  return Object.fromEntries(shares);
}

/** Each scenario begins with its own workload, and then runs with all others. */
export function withAllWorkloads(
  shares: ScenarioWorkloads,
  workloads: readonly string[],
): ScenarioWorkloads {
  return Object.fromEntries(
    Object.entries(shares).map(([name, own]) => [name, [...new Set([...own, ...workloads])]]),
  );
}

/** Undefined if the sweep has one workload. A scenario with further turns repeats its workloads. */
export function workloadOfTurn(
  shares: ScenarioWorkloads | undefined,
  scenario: string,
  turn: number,
): string | undefined {
  const workloads = shares?.[scenario];
  return workloads?.[turn % workloads.length];
}

function nemesesOf(scenario: string): readonly string[] {
  const names = faultsOfScenario({ scenario }).map((name) => stepFaultRecords[name].nemesis.name);
  return [...new Set(names)].sort();
}

/** A wiped disk and a membership change test the replication, which all workloads share. */
function isOrdinary(scenario: string): boolean {
  return faultsOfScenario({ scenario })
    .map((name) => stepFaultRecords[name].nemesis)
    .every(({ procedure, unbearable }) => (procedure ?? unbearable) === undefined);
}
