// What there is, as rows: `ordeal list` prints them, the README's tables are made of them.

import { checkers } from '../../checkers/index.ts';
import { nemeses } from '../../nemeses/index.ts';
import { formatDuration } from '../base/duration.ts';
import { count } from '../base/text.ts';
import type { FoundConfig } from '../config/find-config.ts';
import { runtimesFor } from '../faults/possible.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { openRegistry, trusted } from '../registry/open.ts';
import { bundled, canServe, offeredWorkloads, type Registry } from '../registry/registry.ts';
import { suiteNames } from '../registry/suites.ts';
import type { Moment, System, SystemOption } from '../system/system.ts';
import type { CatalogueName } from './catalogue-names.ts';

export interface CatalogueEntry {
  readonly name: string;
  readonly summary: string;
  /** Further facts, by label, in the order in which they are shown. */
  readonly details: Readonly<Record<string, string>>;
}

export interface Catalogue {
  readonly name: CatalogueName;
  readonly entries: readonly CatalogueEntry[];
}

/** The lists of everything that comes with Ordeal, and of what a config file adds. */
export async function loadCatalogue(config: string | null): Promise<readonly Catalogue[]> {
  return catalogue(await openRegistry({ config, suites: suiteNames }));
}

/** The same for a config that the user did not name. */
export async function loadFoundCatalogue(found: FoundConfig): Promise<readonly Catalogue[]> {
  return loadCatalogue(trusted(found));
}

/** Every list, in the order of `catalogueNames`. */
export function catalogue(registry = bundled): readonly Catalogue[] {
  return [
    { name: 'systems', entries: systemEntries(registry) },
    { name: 'workloads', entries: workloadEntries(registry) },
    { name: 'nemeses', entries: nemesisEntries(registry) },
    { name: 'bugs', entries: bugEntries(registry) },
    { name: 'findings', entries: findingEntries(registry) },
    { name: 'checkers', entries: checkerEntries() },
    { name: 'invariants', entries: invariantEntries(registry) },
  ];
}

function systemEntries(registry: Registry): CatalogueEntry[] {
  return [...registry.systems.values()].map((system) => ({
    name: system.name,
    summary: system.summary,
    details: {
      nodes: `${system.nodes.default} by default, at least ${system.nodes.minimum}`,
      roles: system.roles.join(', '),
      workloads: offeredWorkloads(system, registry).join(', '),
      ...(system.moments === undefined ? {} : { moments: momentList(system.moments) }),
      ...(system.options === undefined ? {} : { options: optionList(system.options) }),
      'makes progress when': system.progress,
    },
  }));
}

function momentList(moments: readonly Moment[]): string {
  return moments.map(({ name, summary }) => `${name} (${summary})`).join('; ');
}

/** Each with its values, the usual one first or alone. */
function optionList(options: readonly SystemOption[]): string {
  return options
    .map(({ name, default: usual, choices, summary }) => {
      const values = choices === undefined ? String(usual) : choices.join('|');
      return `${name}=${values} (${summary})`;
    })
    .join('; ');
}

function workloadEntries(registry: Registry): CatalogueEntry[] {
  return [...registry.workloads.values()].map((workload) => ({
    name: workload.name,
    summary: workload.summary,
    details: {
      systems: [...registry.systems.values()]
        .filter((system) => canServe(system, workload.name, registry))
        .map((system) => system.name)
        .join(', '),
    },
  }));
}

function nemesisEntries({ systems }: Registry): CatalogueEntry[] {
  return [...nemeses.map(nemesisEntry), ...[...systems.values()].flatMap(ownEntries)];
}

/** Of the nemeses that a system brings along. */
function ownEntries({ name: system, faults = [] }: System): CatalogueEntry[] {
  return faults.map((fault) => ({
    name: fault.name,
    summary: fault.summary,
    details: { lasts: lengthOf(fault), system },
  }));
}

function lengthOf({ durationMs: { minimum, maximum } }: Pick<Nemesis, 'durationMs'>): string {
  return `${formatDuration(minimum)} to ${formatDuration(maximum)}`;
}

function nemesisEntry(nemesis: Nemesis): CatalogueEntry {
  return {
    name: nemesis.name,
    summary: nemesis.summary,
    details: {
      lasts: lengthOf(nemesis),
      // No other kind of node has a runtime that servers lack.
      runtimes: runtimesFor(nemesis, 'server').join(', '),
    },
  };
}

function bugEntries({ systems }: Registry): CatalogueEntry[] {
  return [...systems.values()].flatMap((system) =>
    system.bugs.map((bug) => ({
      name: bug.name,
      summary: bug.breaks,
      details: {
        system: system.name,
        'found by': `workload ${bug.workload}, nemesis ${bug.nemesis.join(',') || 'none'}, within ${count(bug.seedsMax, 'seed')}`,
      },
    })),
  );
}

function findingEntries({ systems }: Registry): CatalogueEntry[] {
  return [...systems.values()].flatMap(({ name: system, findings = [] }) =>
    findings.map(({ name, shows, violation, versions = [], source }) => ({
      name,
      summary: shows,
      details: {
        system: [system, ...versions].join(' '),
        shows: violation ?? 'no violation (control)',
        'described in': source,
      },
    })),
  );
}

/** Systems that stand on the same core have some in common. */
function invariantEntries({ systems }: Registry): CatalogueEntry[] {
  const invariants = [...systems.values()].flatMap((system) => system.invariants ?? []);
  return [...new Set(invariants)].map((invariant) => {
    const { name, promise, source = '' } = invariant;
    const holders = [...systems.values()].filter((each) => each.invariants?.includes(invariant));
    return {
      name,
      summary: promise,
      details: { systems: holders.map((system) => system.name).join(', '), 'stated in': source },
    };
  });
}

function checkerEntries(): CatalogueEntry[] {
  // What has no promise measures.
  const measured = 'counts, success ratio and latency, over the whole run and during each fault';
  return checkers.map(({ name, promise }) => ({ name, summary: promise ?? measured, details: {} }));
}
