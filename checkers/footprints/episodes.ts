// Groups the readings of a history into episodes, and learns from those without a fault.

import type { Op } from '../../src/history/types.ts';
import { compare, effectOf, effectsIn, type Footprint, footprintOf } from './facts.ts';
import {
  type ChangedFields,
  type Entries,
  READ_FOOTPRINT,
  type Reading,
  type Response,
  type Stage,
} from './reading.ts';

/** How many requests without a fault define a footprint. */
export const SAMPLES = 4;
export const NO_CHANGE = 'it changes no row before it responds, apart from timestamps';

export interface Episode {
  readonly action: string;
  readonly begin: Reading;
  readonly readings: Reading[];
  /** The indexes of its readings in the history. */
  readonly ops: number[];
  /** The request of each stage whose latest reading has not succeeded. */
  readonly unread: Map<Stage, Reading>;
}

/** What one action does with one set of values, if there is no fault. */
export interface Model {
  readonly once: Footprint;
  /** After the same request has been sent again. */
  readonly twice: Footprint;
  /** With the fields that all responses had. */
  readonly response: Response;
  readonly refusesSecond: boolean;
  readonly leavesTransaction: boolean;
  /** The reads that worked after the request. */
  readonly reads: readonly string[];
  readonly failedReads: readonly string[];
  readonly samples: readonly Episode[];
  /** The requests without a fault whose rows were read again after background work had its time. */
  readonly controls: readonly Episode[];
  /** How often the run has sent this request without a fault. */
  readonly requests: number;
  /** The facts that background work changes later, as a worker deletes the row of an outbox. */
  readonly transient: readonly string[];
  /** Those that all samples had. */
  readonly entries: Entries;
  /** How the reads changed after each request, and where its episode begins in the history. */
  readonly views: readonly { readonly index: number; readonly changed: ChangedFields }[];
}

/** The model for changes that are read long after their commit. */
export function withoutTransient(model: Model, trial: Episode): Model {
  const { transient, once } = model;
  const { facts = {} } = latestChanges(trial) ?? {};
  const isExcused = (fact: string): boolean => {
    const effect = effectOf(fact);
    // Among surplus rows, only the details distinguish a failed attempt from a duplicate.
    const hasUsualCount = facts[effect] === once.stable[effect];
    return transient.includes(effect) || (transient.includes(fact) && hasUsualCount);
  };
  const lasting = ({ stable, seen }: Footprint): Footprint => ({
    stable: Object.fromEntries(Object.entries(stable).filter(([fact]) => !isExcused(fact))),
    seen: new Set([...seen, ...transient.map(effectOf)]),
  });
  return { ...model, once: lasting(model.once), twice: lasting(model.twice) };
}

/** A late reply gives background work time to change the rows before they are read. */
export function modelFor(trial: Episode, model: Model): Model {
  return faultOf(trial)?.effect === 'late-reply' ? withoutTransient(model, trial) : model;
}

/** Whether a repetition stores nothing more, be it acknowledged or refused. */
export function isIdempotent({ once, twice }: Model): boolean {
  return compare(once, twice.stable).isSame;
}

/** The last reading of changes, which includes those of retries. */
export function latestChanges({ readings }: Episode): Reading | undefined {
  return readings.findLast(({ facts }) => facts !== undefined);
}

/** Those of all sendings that `latestChanges` includes. */
export function responsesIn({ readings }: Episode): readonly Response[] {
  return readings.flatMap(({ facts, responses = [] }) => (facts === undefined ? [] : responses));
}

export function readingsOf({ readings }: Episode, ...stages: readonly Stage[]): readonly Reading[] {
  return readings.filter(({ stage }) => stages.includes(stage));
}

export function faultOf(episode: Episode): Reading['fault'] {
  return (readingsOf(episode, 'first')[0] ?? episode.unread.get('first'))?.fault;
}

/** Whether its readings may lack changes or failed reads. */
export function isBlind(episode: Episode): boolean {
  return (
    episode.unread.size > 0 ||
    episode.readings.some(({ obstacle }) => obstacle) ||
    readingsOf(episode, 'first', 'late').some(({ facts }) => facts === undefined)
  );
}

export function hasSucceeded(reading: Reading | undefined): boolean {
  return reading?.responses?.[0]?.isOk === true;
}

export class Episodes {
  readonly #all = new Map<string, Episode>();

  add({ type, f, key, value, index }: Pick<Op, 'type' | 'f' | 'key' | 'value' | 'index'>): void {
    if (f !== READ_FOOTPRINT) return;
    const reading = value as Reading;
    if (type === 'invoke') this.get(reading.episode)?.unread.set(reading.stage, reading);
    if (type !== 'ok') return;
    if (reading.stage === 'begin')
      this.#all.set(reading.episode, {
        action: String(key),
        begin: reading,
        readings: [],
        ops: [],
        unread: new Map(),
      });
    const episode = this.get(reading.episode);
    episode?.readings.push(reading);
    episode?.unread.delete(reading.stage);
    episode?.ops.push(index);
  }

  get(id: string): Episode | undefined {
    return this.#all.get(id);
  }

  get trials(): readonly Episode[] {
    return [...this.#all.values()].filter(faultOf);
  }

  /** Returns the reason if there is no stable footprint. */
  modelOf(action: string, variant: string | undefined): Model | string {
    const own = [...this.#all.values()].filter(
      (each) =>
        each.action === action && each.begin.variant === variant && faultOf(each) === undefined,
    );
    // Once a run omits the reads before a request, its earlier samples no longer apply.
    const { readsFirst } = own.at(-1)?.begin ?? {};
    const faultless = own.filter(({ begin }) => begin.readsFirst === readsFirst);
    const successes = faultless.filter((each) => hasSucceeded(readingsOf(each, 'first')[0]));
    const samples = successes
      .filter((each) => readingsOf(each, 'repeat', 'end').length === 2)
      .slice(0, SAMPLES);
    if (samples.length < SAMPLES) return 'it does not keep succeeding';
    const views = faultless.flatMap((each) => {
      const { changed } = readingsOf(each, 'reads').at(-1) ?? {};
      return changed === undefined ? [] : { index: each.ops[0] as number, changed };
    });
    // The first episode only finds the tables, so it records no response.
    const requests = own.reduce((sum, each) => sum + (responsesIn(each).length || 1), 0);
    return learn(samples, successes, { views, requests });
  }
}

function learn(
  samples: readonly Episode[],
  all: readonly Episode[],
  ofRun: Pick<Model, 'views' | 'requests'>,
): Model | string {
  const at = (stage: Stage, among = samples): readonly Reading[] =>
    among.flatMap((each) => readingsOf(each, stage));
  const factsAt = (stage: Stage, among = samples) =>
    at(stage, among).map(({ facts = {} }) => facts);
  const obstacle = samples
    .flatMap(({ readings }) => readings)
    .find((each) => each.obstacle)?.obstacle;
  if (obstacle !== undefined) return obstacle;
  const once = footprintOf(factsAt('first'), factsAt('first', all));
  if (once.seen.size === 0) return NO_CHANGE;
  if (effectsIn(once.stable).length === 0) return 'it changes other rows each time';
  const responses = at('first', all).flatMap(({ responses = [] }) => responses);
  const usual = responses[0] as Response;
  const fields = usual.fields.filter((name) =>
    responses.every((each) => each.fields.includes(name)),
  );
  const statuses = at('reads').map(({ statuses = {} }) => statuses);
  const reads = Object.keys(statuses[0] ?? {});
  const works = (name: string): boolean => statuses.every((each) => isServed(each[name]));
  const tables = (kind: keyof Entries): readonly string[] =>
    at('first')
      .map(({ entries }) => entries?.[kind] ?? [])
      .reduce((common, each) => common.filter((table) => each.includes(table)));
  return {
    samples,
    controls: all.filter((each) => readingsOf(each, 'late').some(({ steps }) => steps)),
    transient: all.flatMap(transientIn),
    ...ofRun,
    entries: { withAmount: tables('withAmount'), balanced: tables('balanced') },
    once,
    twice: withoutDrift(footprintOf(factsAt('repeat')), footprintOf(factsAt('first')), once),
    response: { ...usual, fields },
    refusesSecond: !at('repeat').some(hasSucceeded),
    leavesTransaction: at('end').some(({ hasOpenTransaction }) => hasOpenTransaction),
    reads: reads.filter(works),
    failedReads: reads.filter((name) => !works(name)),
  };
}

function transientIn(episode: Episode): readonly string[] {
  const [early, late] = readingsOf(episode, 'first', 'late').map(({ facts }) => facts);
  if (early === undefined || late === undefined) return [];
  const { missing, extra } = compare(footprintOf([early]), late);
  // A new row must still exist if a worker only updates it.
  return [...missing, ...extra].map((fact) => (fact.startsWith('+') ? fact : effectOf(fact)));
}

/** Later samples are not repeated, but the details that drift in them drift in a repetition too. */
function withoutDrift({ stable, seen }: Footprint, early: Footprint, late: Footprint): Footprint {
  const kept = Object.entries(stable).filter(
    ([fact]) => fact in late.stable || !(fact in early.stable),
  );
  return { stable: Object.fromEntries(kept), seen: new Set([...seen, ...late.seen]) };
}

export function isServed(status = 0): boolean {
  return status > 0 && status < 500;
}
