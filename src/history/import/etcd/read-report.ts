// Merges the operations.json files of etcd's robustness tests into one history. All clients of a
// test share one monotonic clock.

import { isReadOnly } from '../../etcd-types.ts';
import { badInput, type Place } from '../../place.ts';
import type { History, Op } from '../../types.ts';
import { FormSplitter } from '../form-splitter.ts';
import type { HistorySource } from '../history-source.ts';
import { feedLines } from '../line-blocks.ts';
import { openSource } from '../source.ts';
import { type EtcdOperation, parseEtcdOperation } from './operation.ts';

export interface EtcdHistory {
  readonly history: History;
  /** By event index: where its operation is recorded. */
  readonly places: readonly Place[];
}

/** Parses each JSON object of the files. Throws `InputError`. */
export async function readObjects<T>(
  sources: readonly HistorySource[],
  parse: (text: string, place: Place) => T,
): Promise<T[]> {
  const objects: T[] = [];
  for (const source of sources) {
    const { name: file, chunks } = await openSource(source);
    const splitter = new FormSplitter(
      file,
      { notation: 'json', isList: true, allowTruncated: false, onWarning: () => undefined },
      (text, line) => objects.push(parse(text, { file, line })),
    );
    await feedLines(chunks, splitter, file);
    splitter.finish();
  }
  return objects;
}

/** Throws `InputError`. */
export async function readEtcdHistory(sources: readonly HistorySource[]): Promise<EtcdHistory> {
  const operations = await readObjects(sources, parseEtcdOperation);
  operations.sort((a, b) => a.call - b.call);
  refuseOverlaps(operations);
  // The sort is stable: at equal times calls come first, so that the operations are concurrent.
  const events = [
    ...operations.map((operation) => ({ event: callOf(operation), place: operation.place })),
    ...operations.map((operation) => ({ event: returnOf(operation), place: operation.place })),
  ].sort((a, b) => a.event.time - b.event.time);
  return {
    history: events.map(({ event }, index) => ({ index, ...event })),
    places: events.map(({ place }) => place),
  };
}

function refuseOverlaps(byCall: readonly EtcdOperation[]): void {
  const latest = new Map<number, EtcdOperation>();
  for (const operation of byCall) {
    const { process, place, call } = operation;
    const before = latest.get(process);
    if (before !== undefined && call <= before.return) {
      const other = `${before.place.file}:${before.place.line}`;
      throw badInput(
        place,
        `ClientId ${process} starts a request before its request at ${other} has returned`,
        'pass the files of a single report, without duplicates',
      );
    }
    latest.set(process, operation);
  }
}

function callOf({ call: time, process, request }: EtcdOperation): Omit<Op, 'index'> {
  return { time, type: 'invoke', process, f: request.type, value: request };
}

/** A failed request may take effect at any later time, unless it has no effect. */
function returnOf({ return: time, process, request, response }: EtcdOperation): Omit<Op, 'index'> {
  const f = request.type;
  if (typeof response !== 'string') return { time, type: 'ok', process, f, value: response };
  const type = isReadOnly(request) ? 'fail' : 'info';
  return { time, type, process, f, value: request, error: { code: 'error', text: response } };
}
