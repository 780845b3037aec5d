// Reads the last lines that nodes logged in a period. It never reads a whole log.

import { stripVTControlCharacters } from 'node:util';
import { fileSize } from '../../base/file-size.ts';
import { redactRecord } from '../../base/secrets/redact-json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import type { Period } from '../../causes/period.ts';
import type { LogEntry } from '../../causes/types.ts';
import { parseObject, seek } from '../../history/json-lines.ts';
import { linesBefore } from '../../history/text-lines.ts';
import type { NodeId } from '../../node/types.ts';
import type { LogLine } from '../../results/log-line.ts';
import { mentionsError } from '../../runtime/lifecycle/error-line.ts';
import { lineText, logFiles, logLineOf, messageKey } from './stored-logs.ts';

/** Holds several turns of a loop that logs a stack trace in each. */
const LINES_MAX = 100;
/** Reading this much takes less time than a bisection. */
const SMALL_LOG_BYTES = 32 * 1024;
/** The events that a runtime adds to a node's log. */
const RUNTIME_EVENTS = ['boot', 'down', 'exited', 'log-lost', 'log-interrupted', 'pod-deleted'];

export class LogTails {
  readonly #directory: string;
  readonly #secrets: Secrets | undefined;
  readonly #tails = new Map<string, readonly LogEntry[]>();
  /** By the text of a line without its numbers, because a template is costly. */
  readonly #messages = new Map<string, string | null>();
  #paths: ReadonlyMap<NodeId, string> | undefined;

  constructor(directory: string, secrets?: Secrets) {
    this.#directory = directory;
    this.#secrets = secrets;
  }

  get paths(): ReadonlyMap<NodeId, string> {
    this.#paths ??= new Map(logFiles(this.#directory).map(({ node, path }) => [node, path]));
    return this.#paths;
  }

  of(node: NodeId, period: Period): readonly LogEntry[] {
    const key = `${node} ${period.until}`;
    const tail = this.#tails.get(key) ?? this.#read(node, period.until);
    this.#tails.set(key, tail);
    return tail.filter(({ time }) => time >= period.from);
  }

  #read(node: NodeId, until: number): readonly LogEntry[] {
    const path = this.paths.get(node);
    if (path === undefined) return [];
    const size = fileSize(path);
    const end = size > SMALL_LOG_BYTES ? seek(path, 'time', until) : size;
    const entries: LogEntry[] = [];
    let read = 0;
    for (const { text } of linesBefore(path, end)) {
      const json = parseObject(text);
      if (Number(json?.['time']) >= until) continue;
      if (++read > LINES_MAX) break;
      if (json === null) continue;
      // A secret may have become known after it was logged, and cannot be found once it is clipped.
      const isSecret = this.#secrets?.mayBeIn(text) === true;
      const entry = this.#entryOf(
        logLineOf(node, isSecret ? redactRecord(this.#secrets, json, true) : json),
      );
      if (entry !== null) entries.push(entry);
    }
    return entries.reverse();
  }

  #entryOf(line: LogLine): LogEntry | null {
    if (RUNTIME_EVENTS.includes(line.event)) return null;
    const text = lineText(line);
    const pattern = text.replace(/\d+/g, '0');
    if (!this.#messages.has(pattern))
      this.#messages.set(pattern, messageKey(line, [...this.paths.keys()]));
    const message = this.#messages.get(pattern) ?? null;
    if (message === null) return null;
    const isProblem = line.level === 'warn' || line.level === 'error' || mentionsError(text);
    return { time: line.time, text: stripVTControlCharacters(text), message, isProblem };
  }
}
