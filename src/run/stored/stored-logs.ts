// Finds the log files of a stored run, and parses their lines.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonObject } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import type { LogLevel, LogLine } from '../../results/log-line.ts';
import { logTemplate } from '../scenarios/log-template.ts';

const TEXT_LENGTH_MAX = 600;

export function logFiles(
  directory: string,
): readonly { readonly node: string; readonly path: string }[] {
  const folder = join(directory, 'nodes');
  return (existsSync(folder) ? readdirSync(folder).sort() : [])
    .filter((file) => file.endsWith('.log'))
    .map((file) => ({ node: file.slice(0, -'.log'.length), path: join(folder, file) }));
}

export function logLineOf(node: string, line: JsonObject): LogLine {
  const { time, event, level, text, ...fields } = line;
  const words = typeof text === 'string' ? [text] : [];
  for (const [name, value] of Object.entries(fields)) {
    words.push(`${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`);
  }
  const name = typeof event === 'string' ? event : 'line';
  return {
    time: typeof time === 'number' ? time : 0,
    node,
    event: clip(name, 80),
    level: levelOf(level, name, words.join(' ')),
    text: clip(words.join('  '), TEXT_LENGTH_MAX),
  };
}

const levels: readonly LogLevel[] = ['debug', 'info', 'warn', 'error'];

/** The level that the node logged, or else the one that its words suggest. */
function levelOf(level: unknown, event: string, text: string): LogLevel {
  const given = levels.find((each) => String(level).toLowerCase().startsWith(each));
  if (given !== undefined) return given;
  const words = `${event} ${text}`.toLowerCase();
  if (/\b(error|fatal|panic|exception|corrupt\w*|assert\w*)\b/.test(words)) return 'error';
  if (/\b(warn\w*|torn|down|killed|timeout|timed out|refused|fail\w*)\b/.test(words)) return 'warn';
  return 'info';
}

/** The same for all lines that differ only in their values. Null for output without words. */
export function messageKey(line: LogLine, nodes: readonly string[]): string | null {
  const template = logTemplate(line.text, nodes);
  return template === null && isOutput(line) ? null : `${line.event} ${template}`;
}

export function lineText(line: LogLine): string {
  return isOutput(line) ? line.text : `${line.event}  ${line.text}`.trimEnd();
}

/** A line that a program printed, as opposed to a named event. */
function isOutput({ event }: LogLine): boolean {
  return event === 'output';
}
