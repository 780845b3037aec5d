// Compares the writes that a request delivers to other services with those it delivers without a fault.

import { groupBy } from '../group-by.ts';
import {
  type Episode,
  isIdempotent,
  latestChanges,
  type Model,
  readingsOf,
  responsesIn,
} from './episodes.ts';
import { compare } from './facts.ts';
import type { Delivery, Stage } from './reading.ts';

export interface Misdelivery {
  readonly name: 'delivered-twice' | 'delivered-again' | 'not-delivered';
  /** `POST /charges to bank`. */
  readonly call: string;
  readonly expected: number;
  readonly actual: number;
}

type Deliveries = readonly Delivery[];

/** The most serious difference, if there is one. */
export function misdeliveryOf(trial: Episode, model: Model): Misdelivery | undefined {
  const awaited = (trial.begin.writes ?? []).map(callOf);
  const usual = model.samples.flatMap((sample) => deliveriesIn(sample, 'first'));
  const found = [...groupBy(usual, callOf)]
    .filter(([call]) => awaited.includes(call))
    .flatMap(([, [example]]) => compareCall(trial, model, example as Delivery) ?? []);
  return found.find(({ name }) => name === 'delivered-twice') ?? found[0];
}

/** The outside writes with an idempotency key, if all have taken effect as usual and none was undone. */
export function completedCalls(trial: Episode, model: Model): readonly string[] {
  const keyedIn = (episode: Episode): Deliveries =>
    deliveriesIn(episode, 'first', 'repeat').filter(
      ({ key, repetition }) => key !== undefined && repetition === 'unsafe',
    );
  const kept = keyedIn(trial)
    .filter((each) => !mayBeUndone(trial, model, each))
    .map(callOf);
  const usual = [...new Set(model.samples.flatMap(keyedIn).map(callOf))];
  return usual.every((call) => kept.includes(call)) ? usual : [];
}

function compareCall(trial: Episode, model: Model, example: Delivery): Misdelivery | undefined {
  const call = callOf(example);
  const own = (episode: Episode, ...stages: readonly Stage[]): Deliveries =>
    deliveriesIn(episode, ...stages).filter((each) => callOf(each) === call);
  const once = model.samples.map((sample) => own(sample, 'first'));
  const twice = model.samples.map((sample) => own(sample, 'first', 'repeat'));
  const delivered = own(trial, 'first', 'repeat');
  const [expected, actual] = [Math.max(...once.map(unmerged)), unmerged(delivered)];
  const finding = (name: Misdelivery['name']): Misdelivery => ({ name, call, expected, actual });
  const responses = responsesIn(trial);
  const stored = compare(model.once, latestChanges(trial)?.facts ?? {});
  // The rows of a service with a database show whether it has merged a duplicate.
  if (example.isForwarded && !stored.isDoubled) return undefined;
  if (actual === 0 && stored.isSame && once.every(({ length }) => length > 0))
    return finding('not-delivered');
  if (actual <= expected || example.repetition === 'safe') return undefined;
  // If a second request without a fault delivers the write again, so may a retry.
  const allowed = expected + (responses.length - 1) * (Math.max(...twice.map(unmerged)) - expected);
  if (actual <= allowed)
    return stored.isSame && !isIdempotent(model) ? finding('delivered-again') : undefined;
  const separate = (isIdempotent(model) ? once : twice).flat();
  const isCertain =
    example.repetition === 'unsafe' &&
    !mayBeUndone(trial, model, example) &&
    (example.isForwarded || !mayBeMerged(delivered, separate, allowed));
  return finding(isCertain ? 'delivered-twice' : 'delivered-again');
}

function callOf({ name, to }: Pick<Delivery, 'name' | 'to'>): string {
  return `${name} to ${to}`;
}

function deliveriesIn(episode: Episode, ...stages: readonly Stage[]): Deliveries {
  return readingsOf(episode, ...stages).flatMap(({ deliveries = [], facts }) =>
    facts === undefined ? [] : deliveries,
  );
}

/** Deliveries with the same idempotency key count once. */
function unmerged(deliveries: Deliveries): number {
  return new Set(deliveries.map((each) => each.key ?? each)).size;
}

/** An unusual write to the same service may be a refund or a cancellation. */
function mayBeUndone(trial: Episode, { samples }: Model, { to }: Delivery): boolean {
  const usual = samples.flatMap((each) => deliveriesIn(each, 'first', 'repeat'));
  const isUnusual = (delivery: Delivery): boolean => {
    const alike = usual.filter((each) => callOf(each) === callOf(delivery));
    const purposes = new Set(alike.map(({ purpose }) => purpose));
    // A purpose that differs in each sample, such as a subject with an order number, shows nothing.
    return purposes.size < samples.length && !purposes.has(delivery.purpose);
  };
  return deliveriesIn(trial, 'first', 'repeat').some((each) => each.to === to && isUnusual(each));
}

/**
 * A receiver may merge by any id, such as that of an order. A field can serve for this only if it
 * differs between all `separate` writes. A new id in a reply shows that the receiver did not merge.
 */
function mayBeMerged(delivered: Deliveries, separate: Deliveries, allowed: number): boolean {
  const countsIn = (side: 'sent' | 'received'): readonly number[] => {
    const count = (among: Deliveries, field: string): number =>
      new Set(among.flatMap((each) => each[side][field] ?? [])).size;
    return Object.keys(separate[0]?.[side] ?? {})
      .filter((field) => count(separate, field) === separate.length)
      .map((field) => count(delivered, field));
  };
  const received = countsIn('received');
  if (received.length > 0) return received.every((count) => count <= allowed);
  const hasKeys = delivered.some(({ key }) => key !== undefined);
  return !hasKeys && countsIn('sent').some((count) => count <= allowed);
}
