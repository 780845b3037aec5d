// Random access to the events of a `history.jsonl`. Lines that are not events are skipped.

import { fileSize } from '../../base/file-size.ts';
import type { Json } from '../../base/json.ts';
import { parseObject, seek } from '../../history/json-lines.ts';
import { opOfJson } from '../../history/op-shape.ts';
import { linesBefore, linesFrom, type TextLine } from '../../history/text-lines.ts';
import type { Op } from '../../history/types.ts';
import { RunFile } from '../../run/stored/stored-run.ts';

export interface StoredEvent {
  readonly op: Op;
  /** The position of its line, in bytes. */
  readonly offset: number;
}

/** Null if the line is not an event. */
export function opIn(line: Json): Op | null {
  try {
    return opOfJson(line, { file: RunFile.history, line: 0 });
  } catch {
    return null;
  }
}

export function* eventsIn(lines: Iterable<TextLine>): Generator<StoredEvent, void> {
  for (const { text, offset } of lines) {
    const op = opIn(parseObject(text));
    if (op !== null) yield { op, offset };
  }
}

/** Null if the history is empty or absent. */
export function lastEvent(path: string): Op | null {
  const [last] = eventsIn(linesBefore(path, fileSize(path)));
  return last?.op ?? null;
}

/** Null if the history lacks this event. */
export function eventAt(path: string, index: number): StoredEvent | null {
  const [event] = eventsIn(linesFrom(path, seek(path, 'index', index)));
  return event?.op.index === index ? event : null;
}

/** Both events of each client operation that has an event at one of the indices, in order. */
export function readOperationsAt(path: string, indices: readonly number[]): Op[] {
  const found = new Map<number, Op>();
  for (const index of new Set(indices)) {
    if (found.has(index)) continue;
    const event = eventAt(path, index);
    if (event === null || event.op.process === 'nemesis') continue;
    found.set(index, event.op);
    const partner = partnerOf(path, event);
    if (partner !== null) found.set(partner.index, partner);
  }
  return [...found.values()].sort((a, b) => a.index - b.index);
}

/** The completion of an invocation, or the invocation of a completion. */
function partnerOf(path: string, { op, offset }: StoredEvent): Op | null {
  const isInvoke = op.type === 'invoke';
  const lines = isInvoke ? linesFrom(path, offset + 1) : linesBefore(path, offset);
  for (const { op: other } of eventsIn(lines)) {
    if (other.process === op.process) return (other.type === 'invoke') === isInvoke ? null : other;
  }
  return null;
}
