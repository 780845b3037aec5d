// What a number of runs have reached, for terminals: first what they never did.

import { count, formatNumber } from '../base/text.ts';
import type { Chance } from '../coverage/chance.ts';
import { type KindOverview, type Overview, RUNS_AHEAD, sides } from '../coverage/overview.ts';
import { type Line, span } from './line.ts';
import { wrapLine } from './terminal/wrap.ts';

/** More situations, moments or invariants than this are counted only. */
const NAMES_SHOWN = 12;
const ASSERTIONS_SHOWN = 100;
/** With fewer runs nearly every run is new, and the estimate is 100 % for any system. */
const ESTIMATE_RUNS_MIN = 30;
const COLUMNS = 80;
const NAME_WIDTH = 15;
const NUMBER_WIDTH = 9;

export function coverageLines(title: string, overview: Overview): readonly Line[] {
  const { runs, kinds, situations } = overview;
  const left = formatNumber(situations.all - situations.met);
  const lines: readonly Line[] = [
    [span('heading', title), `  ${count(runs, 'run')}`],
    [],
    [span('strong', '  Never reached')],
    ...neverReached(overview).map(
      ({ what, names }): Line => [`    ${what.padEnd(NAME_WIDTH - 2)} ${names}`],
    ),
    [
      `    ${left} of ${formatNumber(situations.all)} situations: kind, size, phase, role, workload`,
    ],
    [],
    row('  Faults', ['planned', 'injected', 'evidence', 'one node', 'minority', 'majority', 'all']),
    ...kinds.filter(({ planned }) => planned > 0).map(kindLine),
    [],
    [`  ${chanceText(overview)}`],
  ];
  return lines.flatMap((line) => wrapLine(line, COLUMNS));
}

/** What there is that no run came near, in the order in which it matters. */
export function neverReached({
  moments,
  ambushes,
  invariants,
  assertions,
  kinds,
}: Overview): readonly { readonly what: string; readonly names: string }[] {
  const tried = kinds.filter(({ struck }) => struck > 0);
  return [
    { what: 'triggers', names: missing(moments, 'the system declares none') },
    {
      what: 'injected at',
      names: namesText(Object.keys(moments).filter((name) => ambushes[name] === undefined)),
    },
    { what: 'invariants', names: missing(invariants, 'the system declares none') },
    ...missedAssertions(assertions).map((names) => ({ what: 'assertion', names })),
    {
      what: 'faults',
      names: namesText(kinds.flatMap(({ kind, struck }) => (struck === 0 ? [kind] : []))),
    },
    ...tried.map((each) => ({ what: each.kind, names: blanksOf(each) })),
  ].filter(({ names }) => names !== '');
}

/** One row each, because their messages are sentences. */
function missedAssertions(runs: Overview['assertions']): readonly string[] {
  const missed = Object.keys(runs).filter((name) => runs[name] === 0);
  const more = missed.splice(ASSERTIONS_SHOWN).length;
  return more === 0 ? missed : [...missed, `and ${formatNumber(more)} more`];
}

function missing(runs: Readonly<Record<string, number>>, none: string): string {
  const names = Object.keys(runs);
  return names.length === 0 ? none : namesText(names.filter((name) => runs[name] === 0));
}

/** Where a kind of fault has never met an operation: `majority, all; candidate`. */
function blanksOf({ met }: KindOverview): string {
  const blanks = sides.map((side) =>
    namesText(Object.keys(met[side]).filter((value) => met[side][value] === 0)),
  );
  return blanks.filter((names) => names !== '').join('; ');
}

function namesText(names: readonly string[]): string {
  const more = names.length - NAMES_SHOWN;
  return `${names.slice(0, NAMES_SHOWN).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

function kindLine({ kind, planned, struck, shown, sizes }: KindOverview): Line {
  return row(`    ${kind}`, [planned, struck, shown, ...Object.values(sizes)].map(formatNumber));
}

function row(name: string, columns: readonly string[]): Line {
  return [name.padEnd(NAME_WIDTH), columns.map((each) => each.padStart(NUMBER_WIDTH)).join('')];
}

/** One sentence: whether it is worth going on. */
export function chanceText({
  runs,
  news,
  newFailure,
}: Pick<Overview, 'runs' | 'news' | 'newFailure'>): string {
  if (runs < ESTIMATE_RUNS_MIN || (isVague(news) && isVague(newFailure))) {
    return `Chance of new coverage or a new failure: too few runs to estimate (${count(runs, 'run')}).`;
  }
  return `Chance in the next ${formatNumber(RUNS_AHEAD)} runs: new coverage ${percentText(news)}, new failure ${percentText(newFailure)}.`;
}

/** Whether a range is so wide that it says nothing. */
function isVague({ low, high }: Chance): boolean {
  return high - low > 0.9;
}

function percentText(chance: Chance): string {
  if (isVague(chance)) return 'unknown (too few runs)';
  const [at, low, high] = [chance.chance, chance.low, chance.high].map((each) =>
    Math.round(each * 100),
  );
  // No line ends before the sign.
  if (low === high) return `${at}\u00a0%`;
  return `${at}\u00a0% (95\u00a0% CI: ${low}–${high}\u00a0%)`;
}
