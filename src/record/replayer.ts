// Replays a draft, and compares its effect with that of the recorded request.

import { clip } from '../base/text.ts';
import type { RowChange } from '../clients/changes/types.ts';
import { FactMaker } from '../clients/footprints/fact-maker.ts';
import type { ActionDefinition } from '../config/rules/definition.ts';
import { type Call, tableOf, tablesOf, writesOf } from './actions/call.ts';
import { type Draft, sequenceOf } from './actions/draft.ts';
import type { DraftRoute, Recording } from './actions/index.ts';
import { writeAction } from './actions/write-action.ts';
import type { SeenWrite } from './exchange.ts';
import type { Attempt, Failure } from './try-action.ts';
import { type Observation, WriteEvidence } from './write-evidence.ts';

export type ObservedAttempt = Attempt & Partial<Observation>;

export interface ProvingStack {
  /** The keys of the statements that ran while no request was in progress. */
  readonly detached: ReadonlySet<string>;
  /** With `watched`, it observes the last step, and the tables of these writes. */
  attempt(action: ActionDefinition, watched?: readonly SeenWrite[]): Promise<ObservedAttempt>;
  /** The next attempt gets a fresh stack. */
  discard(): Promise<void>;
}

export const Grade = { fails: 0, worksOnce: 1, repeats: 2, changesRows: 3 } as const;

export interface Replay extends Attempt {
  readonly draft: Draft;
  readonly grade: number;
  /** Those that every repetition made. */
  readonly writes: readonly SeenWrite[];
  /** The recorded writes that it did not make. */
  readonly missing: readonly SeenWrite[];
  /** Like `missing`, but they may also belong to a parallel request. */
  readonly doubtful: readonly SeenWrite[];
  /** The tables of the recorded writes in which it changed nothing. */
  readonly unchanged: readonly string[];
  /** The tables in which it uses up rows or an amount that its preparation does not supply. */
  readonly drained: readonly string[];
}

export interface FailedReplay extends Pick<ActionDefinition, 'steps'> {
  readonly route: string;
  readonly failure: string;
  readonly response: string | undefined;
}

/** Enough for an error's message, or the text of a form. Only the start of a page is searched. */
const RESPONSE_LENGTH = { stored: 2_000, searched: 50_000 };

export function isBetter(one: Replay, other: Replay): boolean {
  return one.grade === other.grade ? flawsOf(one) < flawsOf(other) : one.grade > other.grade;
}

export function flawsOf({ missing, doubtful, unchanged, drained }: Replay): number {
  return missing.length + doubtful.length + unchanged.length + drained.length;
}

export class Replayer {
  readonly failed: FailedReplay[] = [];
  readonly evidence: WriteEvidence;
  readonly recording: Recording;
  readonly stack: ProvingStack;
  /** A failure is final: on a fresh stack, where all ids are 1, a wrong id would seem right. */
  readonly #failures = new Map<string, Replay>();

  constructor(recording: Recording, stack: ProvingStack) {
    this.recording = recording;
    this.stack = stack;
    this.evidence = new WriteEvidence(recording.routes, stack.detached);
  }

  /** The writes that certainly belong to the call, one of each name. */
  expectedOf(call: Call): readonly SeenWrite[] {
    const own = writesOf(call).filter(
      ({ key, isSole }) =>
        isSole &&
        !this.stack.detached.has(key) &&
        !this.recording.bookkeeping.some((each) => each.key === key),
    );
    return [...new Map(own.map((write) => [write.name, write])).values()];
  }

  /** Sends the draft twice, unless the first result `isEnough`. */
  async replay(
    route: DraftRoute,
    draft: Draft,
    isEnough: (first: Replay) => boolean,
  ): Promise<Replay> {
    const action = writeAction(draft, this.recording.secrets);
    const key = JSON.stringify(action.steps);
    const replay = this.#failures.get(key) ?? (await this.#repeat(route, draft, action, isEnough));
    if (replay.failure !== null) this.#failures.set(key, replay);
    return { ...replay, draft };
  }

  async #repeat(
    route: DraftRoute,
    draft: Draft,
    action: ActionDefinition,
    isEnough: (first: Replay) => boolean,
  ): Promise<Replay> {
    const known = this.evidence.writesOf(route).length;
    const first = await this.attempt(route, action);
    const result = this.#assess(draft, first);
    // The table of a new statement was not watched.
    const isComplete = this.evidence.writesOf(route).length === known;
    if (first.failure !== null || (isComplete && isEnough(result))) return result;
    const previous = isComplete ? first : await this.attempt(route, action);
    return this.#assess(draft, await this.attempt(route, action), previous);
  }

  /** Leaves the recorded secrets in `process.env`, where actions find them. */
  async attempt(
    route: DraftRoute,
    action: ActionDefinition,
    isWatched = true,
  ): Promise<ObservedAttempt> {
    Object.assign(process.env, this.recording.secrets.values);
    const attempt = await this.stack.attempt(
      action,
      isWatched ? this.evidence.writesOf(route) : undefined,
    );
    if (attempt.failure === null) {
      this.evidence.add(route, { writes: [], change: 'none', ...attempt });
      return attempt;
    }
    const { text } = attempt.failure;
    const response = this.#redact(attempt.failure);
    this.failed.push({ route: route.request, failure: text, response, steps: action.steps ?? [] });
    return { ...attempt, failure: { ...attempt.failure, response } };
  }

  #redact({ response = '' }: Failure): string {
    const redacted = this.recording.secrets.redact(response.slice(0, RESPONSE_LENGTH.searched));
    const plain = redacted.replace(/<(script|style|nav)\b.*?<\/\1>|<[^<>]*>/gs, ' ');
    return clip(plain.replace(/[\s\p{Cc}]+/gu, ' ').trim(), RESPONSE_LENGTH.stored);
  }

  #assess(draft: Draft, attempt: ObservedAttempt, previous?: ObservedAttempt): Replay {
    const { action, failure, change, rows, writes = [] } = attempt;
    const empty = {
      draft,
      action,
      failure,
      writes: [],
      missing: [],
      doubtful: [],
      unchanged: [],
      drained: [],
    };
    if (failure !== null) return { ...empty, grade: previous ? Grade.worksOnce : Grade.fails };
    const expected = this.expectedOf(draft.target);
    const tables = new Set(
      expected.flatMap(({ name, isOutside }) => (isOutside ? [] : tableOf(name))),
    );
    const changed = rows?.filter(changesValue).map(({ table }) => tableOf(table));
    const supplied = sequenceOf(draft).slice(0, -1).flatMap(tablesOf);
    const isMissing = ({ name }: SeenWrite): boolean => !writes.some((each) => each.name === name);
    const isUsedUp = (row: RowChange): boolean =>
      row.after === null
        ? !supplied.includes(tableOf(row.table)) &&
          !rows?.some(({ table, before }) => table === row.table && before === null)
        : keepsFalling(row, previous?.rows ?? []);
    return {
      ...empty,
      grade: change === 'rows' ? Grade.changesRows : Grade.repeats,
      writes: writes.filter(
        ({ key }) => previous?.writes?.some((each) => each.key === key) ?? true,
      ),
      missing: expected.filter(isMissing),
      doubtful: writesOf(draft.target).filter(
        (write) => !write.isSole && !write.isLate && isMissing(write),
      ),
      unchanged: [...tables].filter((table) => changed?.includes(table) === false),
      drained: [...new Set(rows?.filter(isUsedUp).map(({ table }) => tableOf(table)))],
    };
  }
}

/** Timestamps and versions also advance in an update that repeats the row's values. */
function changesValue(row: RowChange): boolean {
  return Object.keys(new FactMaker().ofChanges([row], '{id}')).some(
    (fact) => !/^~\S*(version|revision|__v)( |$)/i.test(fact),
  );
}

/** In a fresh or refilled row, a balance would end no lower than in the previous replay. */
function keepsFalling(row: RowChange, previous: readonly RowChange[]): boolean {
  return Object.entries(row.after ?? {}).some(([column, value]) => {
    const falls = ({ table, before, after }: RowChange): boolean =>
      table === row.table && Number(after?.[column]) < Number(before?.[column]);
    const ends = falls(row)
      ? previous.filter(falls).map(({ after }) => Number(after?.[column]))
      : [];
    return !ends.includes(Number(value)) && ends.some((end) => Number(value) < end);
  });
}
