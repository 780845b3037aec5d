// Finds the log lines near a witness whose message is rare in the run. It reads a bounded number of bytes.

import { fileSize } from '../../base/file-size.ts';
import { type ByteRange, readJsonLines, seek, WHOLE_FILE } from '../../history/json-lines.ts';
import { lineText, logFiles, logLineOf, messageKey } from '../../run/stored/stored-logs.ts';
import { type Anchor, distanceNs, isNear, type WitnessEvent } from '../failure/witness.ts';
import type { LogLine } from '../html/report-data.ts';

/** For all nodes together: about 100,000 lines, or two seconds of work. */
const BYTES_MAX = 16e6;
/** Evenly spaced samples of a larger log. They show which messages are routine. */
const SAMPLES = 32;
/** For one operation. With its faults and role changes, they fit on a screen. */
const LINES_MAX = 5;

/**
 * A message is routine if a node logs it in more than this share of all seconds. Counting seconds
 * instead of lines keeps a single burst of errors rare.
 */
const ROUTINE_SHARE = 0.2;
/** In a short run, even a few elections exceed that share. */
const ROUTINE_SECONDS_MIN = 5;

interface Message {
  times: number;
  isRoutine: boolean;
}

interface Candidate {
  readonly line: LogLine;
  readonly message: Message;
}

export interface RareLines {
  readonly isSampled: boolean;
  /** Every rare line that is near an anchor. */
  all(): readonly WitnessEvent[];
  /** One line of each of the rarest messages. */
  near(anchor: Anchor): readonly WitnessEvent[];
}

export function readRareLines(
  directory: string,
  anchors: readonly Anchor[],
  bytesMax: number = BYTES_MAX,
): RareLines {
  const files = logFiles(directory);
  const survey = new Survey(
    files.map(({ node }) => node),
    anchors,
  );
  const share = bytesMax / files.length;
  const isLarge = (path: string): boolean => fileSize(path) > share;
  for (const { node, path } of files)
    survey.read(node, path, isLarge(path) ? sampledRanges(path, anchors, share) : [WHOLE_FILE]);
  const rare = survey.candidates.filter(({ message }) => !message.isRoutine);
  return {
    isSampled: files.some(({ path }) => isLarge(path)),
    all: () => rare.map(({ line, message }) => eventOf(line, message)),
    near: (anchor) => rarest(rare, anchor),
  };
}

/** Counts the messages of all logs, and keeps the lines that are near an anchor. */
class Survey {
  readonly candidates: Candidate[] = [];
  readonly #messages = new Map<string, Message>();
  readonly #nodes: readonly string[];
  readonly #anchors: readonly Anchor[];

  constructor(nodes: readonly string[], anchors: readonly Anchor[]) {
    this.#nodes = nodes;
    this.#anchors = anchors;
  }

  read(node: string, path: string, ranges: readonly ByteRange[]): void {
    const seconds = new Map<Message, Set<number>>();
    let [covered, latest] = [0, -1];
    for (const range of ranges) {
      let isFirst = true;
      readJsonLines(
        path,
        (json) => {
          const line = logLineOf(node, json);
          const second = Math.floor(line.time / 1e9);
          // The seconds between two ranges were not read.
          if (second > latest) covered += isFirst ? 1 : second - latest;
          [latest, isFirst] = [Math.max(latest, second), false];
          const message = this.#count(line);
          if (message)
            seconds.set(message, (seconds.get(message) ?? new Set<number>()).add(second));
          return true;
        },
        range,
      );
    }
    for (const [message, { size }] of seconds)
      message.isRoutine ||= size >= ROUTINE_SECONDS_MIN && size > ROUTINE_SHARE * covered;
  }

  #count(line: LogLine): Message | null {
    const key = messageKey(line, this.#nodes);
    if (key === null) return null;
    const message = this.#messages.get(key) ?? { times: 0, isRoutine: false };
    this.#messages.set(key, message);
    message.times++;
    if (this.#anchors.some((anchor) => isNear(anchor, line.time)))
      this.candidates.push({ line, message });
    return message;
  }
}

/** Half of the bytes surround the ends of the anchors. The ranges are in order, and do not overlap. */
function sampledRanges(
  path: string,
  anchors: readonly Anchor[],
  bytes: number,
): readonly ByteRange[] {
  const around = (positions: readonly number[]): ByteRange[] => {
    const reach = Math.floor(bytes / 4 / positions.length);
    return positions.map((position) => ({ start: position - reach, end: position + reach }));
  };
  const step = fileSize(path) / SAMPLES;
  const wanted = [
    ...around(Array.from({ length: SAMPLES }, (_, index) => Math.floor((index + 0.5) * step))),
    ...around(
      anchors.flatMap(({ from, to }) => [from, to]).map((time) => seek(path, 'time', time)),
    ),
  ];
  const ranges: ByteRange[] = [];
  for (const { start, end } of wanted.sort((a, b) => a.start - b.start)) {
    const read = ranges.at(-1)?.end ?? 0;
    if (end > read) ranges.push({ start: Math.max(start, read), end });
  }
  return ranges;
}

/** Among equally rare lines, it prefers the operation's own node, and then the nearest. */
function rarest(candidates: readonly Candidate[], anchor: Anchor): readonly WitnessEvent[] {
  const isElsewhere = ({ line }: Candidate): number => Number(line.node !== anchor.event.node);
  const ranked = candidates
    .filter(({ line }) => isNear(anchor, line.time))
    .sort(
      (a, b) =>
        a.message.times - b.message.times ||
        isElsewhere(a) - isElsewhere(b) ||
        distanceNs(anchor, a.line.time) - distanceNs(anchor, b.line.time),
    );
  const chosen = new Map<Message, LogLine>();
  for (const { line, message } of ranked)
    if (chosen.size < LINES_MAX && !chosen.has(message)) chosen.set(message, line);
  return [...chosen].map(([message, line]) => eventOf(line, message));
}

function eventOf(line: LogLine, { times }: Message): WitnessEvent {
  return {
    time: line.time,
    type: 'log',
    node: line.node,
    text: lineText(line),
    times,
  };
}
