// From a campaign file to a plan: ordered cells with stable ids, and one hash over everything that
// decides them. Pure: the same file gives the same plan on every machine, which is what lets shards
// be merged and campaigns be resumed.

import { createHash } from 'node:crypto';
import { parseDuration } from '../base/duration.ts';
import { messageOf, OrdealError } from '../base/errors.ts';
import { closest } from '../base/suggest.ts';
import { count, formatNumber } from '../base/text.ts';
import { findSystem, type Registry } from '../registry/registry.ts';
import type { KnownFailure } from '../verdict/known.ts';
import type { FilePath, LocatedFile } from '../yaml/located-file.ts';
import { CELLS_MAX, type CellDraft, type DraftContext, draftCells } from './drafts.ts';
import { type FileMatch, type FileSettings, listOf } from './file-types.ts';
import { checkExpiryDates, knownFailureOf } from './known-entries.ts';
import { CellNames, cellId, matches, type PlacedDraft, withoutTakenNames } from './matching.ts';
import type { ReadCampaign } from './read-file.ts';
import { draftOfRegression, regressionsOfCells } from './regressions.ts';
import { SettingsTable } from './settings.ts';
import {
  CAMPAIGN_FORMAT,
  type CampaignBudget,
  type CampaignPlan,
  type PlannedCell,
} from './types.ts';

export interface PlanContext {
  readonly registry: Registry;
  readonly version: string;
  /** Whether the project's regression tests become cells. */
  readonly withRegressions?: boolean;
  /** Why they cannot run. They then become limits instead. */
  readonly regressionObstacle?: string | undefined;
  readonly defaultNemesis: DraftContext['defaultNemesis'];
  /**
   * What `ordeal run` or `ordeal hunt` would make of it. Throws an `OrdealError` where it cannot
   * be.
   */
  readonly workOf: (draft: CellDraft) => CellWork;
}

/** What a cell does. */
export type CellWork = Pick<PlannedCell, 'spec' | 'hunt' | 'sweep'>;

export interface PlannedCampaign {
  readonly plan: CampaignPlan;
  readonly budget: CampaignBudget;
  /** The ids of the cells with default nemeses, which may run without those that a machine lacks. */
  readonly defaulted: ReadonlySet<string>;
}

/** The systems that a campaign names. */
export function systemsIn({ content }: ReadCampaign): readonly string[] {
  const matrices = [content.matrix ?? [], content.include ?? []].flat();
  return [...new Set(matrices.flatMap(({ systems }) => listOf(systems)))];
}

/** Throws an `InputError` that names file, line and column. */
export function planCampaign(read: ReadCampaign, context: PlanContext): PlannedCampaign {
  const { content } = read;
  const drafts = draftAll(read, context);
  checkIds(read, drafts);
  const found = context.withRegressions
    ? regressionsOfCells(drafts, context.registry, context.regressionObstacle)
    : null;
  const { regressions = [], skipped = [] } = found ?? {};
  const known = knownOf(read, [...regressions.map(draftOfRegression), ...drafts]);
  const first = regressions.map((each): PlannedCell => {
    const { id } = draftOfRegression(each);
    const { spec, ...regression } = each;
    // One plan cannot show that another finding is gone.
    const entries = (known.get(id) ?? []).map((entry) => ({ ...entry, strict: false }));
    return { id, spec, regression, expect: 'valid', known: entries };
  });
  const cells = applyOverrides(read, drafts).map(({ id, draft }): PlannedCell => {
    const expect = draft.settings.expect ?? 'valid';
    return { id, ...workOf(read, draft, context), expect, known: known.get(id) ?? [] };
  });
  const { version } = context;
  const definitions = definitionsOf(cells, context.registry);
  const plan = seal({
    format: CAMPAIGN_FORMAT,
    name: content.name,
    version,
    cells: [...first, ...cells],
    ...(Object.keys(definitions).length === 0 ? {} : { definitions }),
  });
  const defaulted = new Set(drafts.flatMap(({ id, draft }) => (draft.hasDefaultNemesis ? id : [])));
  const limited = skipped.length === 0 ? plan : { ...plan, limits: skipped };
  return { plan: limited, budget: budgetOf(read, plan), defaulted };
}

/** Adds the hash. */
export function seal(plan: Omit<CampaignPlan, 'hash'>): CampaignPlan {
  const { format, name, version, cells, definitions } = plan;
  const content = { format, name, version, cells, ...(definitions && { definitions }) };
  return { ...content, hash: hashOf(content) };
}

/** What a system of the user's own is may change while its name stays. */
function definitionsOf(
  cells: readonly PlannedCell[],
  registry: Registry,
): Readonly<Record<string, string>> {
  const names = [...new Set(cells.map(({ spec }) => spec.system))];
  return Object.fromEntries(
    names.flatMap((name) => {
      const source = findSystem(name, registry)?.source;
      return source === undefined ? [] : [[name, source.sha256]];
    }),
  );
}

/**
 * SHA-256 over the JSON with sorted keys: the order in which an object was written means nothing.
 */
export function hashOf(value: unknown): string {
  return createHash('sha256').update(canonicalJson(value)).digest('hex');
}

function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_key, each: unknown) =>
    typeof each === 'object' && each !== null && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );
}

function draftAll({ content, file }: ReadCampaign, context: PlanContext): readonly PlacedDraft[] {
  const settings = new SettingsTable(content, file);
  const { defaultNemesis, registry } = context;
  const draft = (matrix: Parameters<typeof draftCells>[0], path: FilePath): PlacedDraft[] =>
    draftCells(matrix, path, { file, settings, defaultNemesis, registry }).map((each) => ({
      id: cellId(each),
      draft: each,
    }));
  let cells = content.matrix === undefined ? [] : draft(content.matrix, ['matrix']);
  const names = new CellNames(cells);
  for (const [place, match] of (content.exclude ?? []).entries()) {
    const left = cells.filter((cell) => !matches(match, cell));
    if (left.length === cells.length) {
      const hint = 'remove this entry and run `ordeal campaign FILE --dry-run` to list the cells';
      throw file.problem(['exclude', place], 'matches no cell of the matrix', hint);
    }
    checkNames(file, match, ['exclude', place], names);
    cells = left;
  }
  if (content.matrix !== undefined && cells.length === 0) {
    throw file.problem(['matrix'], 'the matrix is empty', 'all of its cells are excluded');
  }
  for (const [place, matrix] of (content.include ?? []).entries()) {
    for (const cell of draft(matrix, ['include', place])) cells.push(cell);
    if (cells.length > CELLS_MAX) {
      const message = `the campaign has more than ${formatNumber(CELLS_MAX)} cells`;
      throw file.problem(['include', place], message, 'split it into several campaigns');
    }
  }
  return withoutTakenNames(cells);
}

function checkIds({ file }: ReadCampaign, drafts: readonly PlacedDraft[]): void {
  const seen = new Set<string>();
  for (const { id, draft } of drafts) {
    if (seen.has(id)) {
      const hint = 'remove one of them, or add a label to one matrix to distinguish its cells';
      throw file.problem(draft.path, `duplicate cell ${id}`, hint);
    }
    seen.add(id);
  }
}

function applyOverrides(
  { content, file }: ReadCampaign,
  drafts: readonly PlacedDraft[],
): readonly PlacedDraft[] {
  const table = new SettingsTable(content, file);
  let cells = drafts;
  const names = new CellNames(drafts);
  for (const [place, { match, set }] of (content.overrides ?? []).entries()) {
    const path = ['overrides', place];
    const { use, ...own } = set;
    const settings: FileSettings = { ...table.use(use, [...path, 'set', 'use']), ...own };
    if (settings.bugs !== undefined) {
      const hint = 'planted bugs are part of the cell id: set them in a matrix';
      throw file.problem([...path, 'set', 'use'], 'an override cannot set bugs', hint);
    }
    let hits = 0;
    cells = cells.map((cell) => {
      if (!matches(match, cell)) return cell;
      hits++;
      return {
        ...cell,
        draft: { ...cell.draft, settings: { ...cell.draft.settings, ...settings } },
      };
    });
    if (hits === 0) throw file.problem([...path, 'match'], 'matches no cell', MATCH_HINT);
    checkNames(file, match, [...path, 'match'], names);
  }
  return cells;
}

/**
 * A name in a list that no cell has would match nothing, and nobody would see it among the others
 * that do.
 */
function checkNames(file: LocatedFile, match: FileMatch, path: FilePath, names: CellNames): void {
  const strange = names.strangeIn(match);
  if (strange === null) return;
  const near = closest(strange.name, strange.known);
  const hint = near === null ? MATCH_HINT : `did you mean ${near}?`;
  const message = `no cell has ${strange.field} '${strange.name}'`;
  throw file.problem([...path, ...strange.path], message, hint);
}

const MATCH_HINT = 'remove this entry and run `ordeal campaign FILE --dry-run` to list the cells';

function knownOf(
  { content, file }: ReadCampaign,
  drafts: readonly PlacedDraft[],
): ReadonlyMap<string, readonly KnownFailure[]> {
  const known = new Map<string, KnownFailure[]>();
  const names = new CellNames(drafts);
  checkExpiryDates(file, content.known ?? []);
  for (const [place, entry] of (content.known ?? []).entries()) {
    const { match } = entry;
    const path = ['known', place];
    const hits = drafts.filter((cell) => matches(match, cell));
    if (hits.length === 0) throw file.problem([...path, 'match'], 'matches no cell', MATCH_HINT);
    checkNames(file, match, [...path, 'match'], names);
    const failure = knownFailureOf(entry);
    for (const { id } of hits) known.set(id, [...(known.get(id) ?? []), failure]);
  }
  return known;
}

function workOf({ file }: ReadCampaign, draft: CellDraft, context: PlanContext): CellWork {
  try {
    return context.workOf({ ...draft, nemesis: nemesesOf(draft, context) });
  } catch (error) {
    if (!(error instanceof OrdealError)) throw error;
    throw file.problem(draft.path, `cell ${cellId(draft)}: ${messageOf(error)}`, error.hint);
  }
}

/** The defaults depend on `nodes`, which an override may set after the cell has its id. */
function nemesesOf(draft: CellDraft, context: PlanContext): readonly string[] {
  const system = draft.hasDefaultNemesis && findSystem(draft.system, context.registry);
  return system ? context.defaultNemesis(system, draft.settings.nodes) : draft.nemesis;
}

/** Timers hold no longer time than 2^31 ms, or about 24 days. */
const BUDGET_MS_MAX = 480 * 3_600_000;

/** A budget that the plan cannot keep is a mistake, and is better found now than after an hour. */
function budgetOf({ content, file }: ReadCampaign, { cells }: CampaignPlan): CampaignBudget {
  const { time, runs, failures } = content.budget ?? {};
  const timeMs = time === undefined ? null : parseDuration(time);
  if (runs !== undefined && runs < cells.length) {
    const message = `a budget of ${count(runs, 'run')} is too small for ${count(cells.length, 'cell')}`;
    throw file.problem(
      ['budget', 'runs'],
      message,
      `raise it to ${cells.length}, or use fewer cells`,
    );
  }
  if (timeMs !== null && timeMs > BUDGET_MS_MAX) {
    const message = `a budget of ${time} exceeds the maximum of 480h`;
    throw file.problem(['budget', 'time'], message, 'lower it, or omit it for no limit');
  }
  const longest = longestRealTime(cells);
  if (time !== undefined && (timeMs === null || timeMs <= 0 || timeMs < longest.timeMs)) {
    const message =
      timeMs !== null && timeMs > 0
        ? `a budget of ${time} is too short for cell ${longest.id}`
        : `expected a positive duration, got '${time}'`;
    throw file.problem(['budget', 'time'], message, 'raise the budget, or shorten the cells');
  }
  return { timeMs, runs: runs ?? null, failures: failures ?? null };
}

function longestRealTime(cells: readonly PlannedCell[]) {
  return cells.reduce(
    (longest, { id, spec, sweep, regression }) =>
      (sweep ?? regression) === undefined &&
      spec.runtime !== 'sim' &&
      spec.timeLimitMs > longest.timeMs
        ? { id, timeMs: spec.timeLimitMs }
        : longest,
    { id: '', timeMs: 0 },
  );
}
