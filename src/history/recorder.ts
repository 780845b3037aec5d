// Writes the history down as it happens. Every event of a run in real time is handed to the kernel
// before anything that follows from it is done, so a `kill -9` of the harness loses nothing that
// had completed.

import type { Clock } from '../base/clock.ts';
import type { LineFile } from '../base/line-file.ts';
import { formatOp } from './jsonl.ts';
import { LongHistory } from './long-history.ts';
import type { RecordedHistory } from './recorded-history.ts';
import type { Op } from './types.ts';

/** An event that has yet to get its place and time. */
export type Unplaced = Pick<Op, 'type' | 'process' | 'f'> & {
  readonly [Member in 'key' | 'value' | 'error' | 'notes' | 'node']?: Op[Member] | undefined;
};

export interface Recorder {
  /**
   * Gives the event its index and time, and writes it. Throws a `HarnessError` when the disk
   * refuses it.
   */
  record(event: Unplaced): Op;
  /**
   * The same for an event from which nothing follows before `handOver`, which writes all such
   * events at once: each call to the kernel takes longer than what else an event does.
   */
  gather(event: Unplaced): Op;
  handOver(): void;
  /** All events so far, in order. A long history is read back from its file. */
  readonly history: RecordedHistory;
  close(): void;
}

/** `file` is null for a history that is kept in memory only; `onRecord` is told of every event. */
export function createRecorder(
  clock: Clock,
  file: LineFile | null,
  onRecord: (op: Op) => void,
  eventsInMemoryMax?: number,
): Recorder {
  const stored = file === null ? null : new LongHistory(file.path, eventsInMemoryMax);
  const history: LongHistory | Op[] = stored ?? [];
  let gathered = '';
  const gather = (event: Unplaced): Op => {
    const op = placed(history.length, clock.now(), event);
    if (file !== null) gathered += gathered === '' ? formatOp(op) : `\n${formatOp(op)}`;
    history.push(op);
    onRecord(op);
    return op;
  };
  const handOver = (): void => {
    if (gathered === '') return;
    const lines = gathered;
    gathered = '';
    file?.write(lines);
    if (stored?.isBlockDue !== true) return;
    // Events that the disk refused stay in memory, so a violation among them is still found.
    const size = file?.flush() ?? null;
    if (size !== null) stored.endBlock(size);
  };
  return {
    get history() {
      return stored?.inMemory ?? history;
    },
    record(event) {
      const op = gather(event);
      handOver();
      return op;
    },
    gather,
    handOver,
    close() {
      handOver();
      file?.close();
    },
  };
}

/** Written out: members that are copied by their names take many times as long. */
function placed(index: number, time: number, event: Unplaced): Op {
  const { type, process, f, key, value, error, notes, node } = event;
  // The usual events are whole literals, because a field that is added later takes extra memory.
  if (key !== undefined && value !== undefined && error === undefined && notes === undefined) {
    if (node === undefined) return { index, time, type, process, f, key, value };
    return { index, time, type, process, f, key, value, node };
  }
  const op: { -readonly [Member in keyof Op]: Op[Member] } =
    key === undefined ? { index, time, type, process, f } : { index, time, type, process, f, key };
  if (value !== undefined) op.value = value;
  if (error !== undefined) op.error = error;
  if (notes !== undefined) op.notes = notes;
  if (node !== undefined) op.node = node;
  return op;
}
