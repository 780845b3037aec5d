// Observes all parts of an `allOrNothing` check at once, and the prepared transactions of their databases.

import { labelOf } from '../../../checkers/rules/part-rows.ts';
import { InputError, messageOf } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import type { OpNotes } from '../../history/types.ts';
import { Flow, type FlowParts } from '../steps/flow.ts';
import type { Step } from '../steps/step.ts';
import type { Observe } from './observe.ts';
import type { Reading } from './rows.ts';

export interface ObservedPart {
  readonly name: string;
  readonly observe: Observe;
  readonly compensation: Observe | null;
  /** Its last step, if that is an SQL query. */
  readonly query: Step | null;
}

interface LabelledReading extends Reading {
  readonly label: string;
}

export function observeParts(parts: readonly ObservedPart[]): Observe {
  // By a run's scope, the parts whose servers cannot prepare transactions, and need no further query.
  const unable = new WeakMap<FlowParts['scope'], Set<ObservedPart>>();
  return async (flow) => {
    const skipped = unable.get(flow.scope) ?? new Set();
    unable.set(flow.scope, skipped);
    // A transaction that commits between the two reads then shows in at least one of them.
    const prepared = await all(parts.map((part) => preparedOf(part, flow, skipped)));
    const readings = await all(
      parts.flatMap(({ name, observe, compensation }) => [
        labelled(name, observe(flow)),
        ...(compensation ? [labelled(labelOf(name, 'compensation'), compensation(flow))] : []),
      ]),
    );
    return merged([...readings, ...prepared]);
  };
}

/** Waits for every reading, so that none outlasts its operation. */
async function all(readings: readonly Promise<LabelledReading>[]): Promise<LabelledReading[]> {
  await Promise.allSettled(readings);
  return await Promise.all(readings);
}

async function labelled(label: string, reading: Promise<Reading>): Promise<LabelledReading> {
  try {
    return { ...(await reading), label };
  } catch (error) {
    const message = `${label}: ${messageOf(error)}`;
    throw error instanceof InputError
      ? new InputError({ message, ...(error.hint !== undefined && { hint: error.hint }) })
      : new Error(message);
  }
}

async function preparedOf(
  part: ObservedPart,
  flow: FlowParts,
  skipped: Set<ObservedPart>,
): Promise<LabelledReading> {
  const { name, query } = part;
  const label = labelOf(name, 'prepared');
  if (query?.listPrepared === undefined || skipped.has(part)) return { label, rows: [] };
  // The query's placeholders and captures belong to its own flow, which has not run yet.
  const step = { ...query, perform: query.listPrepared, placeholders: [], captures: new Map() };
  const { kind, text, reply, hint } = await new Flow(flow).perform(step);
  if (kind === 'ok') {
    const rows = reply?.body as readonly Json[];
    if (rows.includes(null)) skipped.add(part);
    return { label, rows: rows.filter((row) => row !== null) };
  }
  if (hint === undefined) throw new Error(`${name}: ${text}`);
  return { label, rows: [], notes: { unlisted: `${name} (${text})` } };
}

function merged(readings: readonly LabelledReading[]): Reading {
  const first = (textOf: (reading: Reading) => string | undefined): string | undefined =>
    readings.flatMap((each) => (textOf(each) ? `${each.label}: ${textOf(each)}` : []))[0];
  const incomplete = first((each) => each.incomplete);
  const mayBePartial = first(whyMaybePartial);
  const stderr = first((each) => each.notes?.stderr);
  const unlisted = readings.find((each) => each.notes?.unlisted)?.notes?.unlisted;
  const notes: OpNotes = {
    ...(mayBePartial && { mayBePartial }),
    ...(stderr && { stderr }),
    ...(unlisted && { unlisted }),
  };
  return {
    rows: readings.flatMap(({ label, rows }) => rows.map((row) => [label, row])),
    ...(incomplete && { incomplete }),
    ...(Object.keys(notes).length > 0 && { notes }),
  };
}

function whyMaybePartial({ rows, notes = {} }: Reading): string | undefined {
  if (notes.wasNull)
    return 'expected rows, got null or no list, which may hide an error; check value, or add absent: missing if this means an empty list';
  if (notes.total === undefined) return notes.mayBePartial;
  return `the list seems to be a first page: it has ${rows.length} rows of a total of ${notes.total}; add next, {page} or {offset}, or query the database`;
}
