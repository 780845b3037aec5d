// Replaces secrets in the files of a run that has stopped. Doing so while writing is not enough: a
// server logs a token before a client receives it, and a row may be read before it becomes a secret.

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { redactLogLine, redactRecord } from '../../base/secrets/redact-json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import { linesFrom } from '../../history/text-lines.ts';
import type { Op } from '../../history/types.ts';
import type { RunWarning } from '../../results/run.ts';
import { RunFile, readStoredTest, replaceFile, writeRunFile } from '../stored/stored-run.ts';
import { lookalikeRedactor } from './lookalikes.ts';
import { redactMessages, redactResults } from './redact-events.ts';

/** Avoids a system call for each line, without holding a whole log in memory. */
const BLOCK_LENGTH = 1024 * 1024;

type Redact = (line: string) => string;

/** A second Ctrl-C exits without waiting for these runs. */
const unfinished = new Set<Scrubber>();

function finishAll(): void {
  for (const scrubber of unfinished) scrubber.finish();
}

export class Scrubber {
  /** One for each file that could not be scrubbed. */
  readonly warnings: RunWarning[] = [];
  readonly #secrets: Secrets;
  readonly #directory: string;
  readonly #announce: (text: string) => void;
  /** The number of secrets from the config. The system issued the later ones. */
  readonly #configured: number;
  #areLogsDone = false;

  constructor(secrets: Secrets, directory: string, warn: (text: string) => void) {
    this.#secrets = secrets;
    this.#configured = secrets.known.values.length;
    this.#directory = directory;
    this.#announce = warn;
    if (unfinished.size === 0) process.on('exit', finishAll);
    unfinished.add(this);
  }

  /** Scrubs all files except the history, which has yet to be checked. */
  scrubLogs(): void {
    const secrets = this.#secrets;
    if (this.#areLogsDone || secrets.isEmpty) return;
    this.#areLogsDone = true;
    this.#attempt(RunFile.history, (path) => this.#publishInvocations(path));
    if (secrets.hasOverflowed)
      this.#warn('the run received too many tokens to hide them all; do not share its files');
    const hideLookalikes = lookalikeRedactor(secrets.known.values.slice(this.#configured));
    this.#attempt('nodes', (folder) => {
      for (const name of readdirSync(folder).filter((each) => each.endsWith('.log'))) {
        this.#scrubLog(join('nodes', name), (line) => redactLogLine(secrets, line), hideLookalikes);
      }
    });
    this.#attempt('.', (folder) => {
      for (const name of readdirSync(folder)) {
        if (!name.endsWith('.jsonl') || name === RunFile.history) continue;
        this.#scrubLog(name, (line) => JSON.stringify(redactRecord(secrets, JSON.parse(line))));
      }
    });
  }

  /** Scrubs the remaining files. Never throws, so that it cannot hide a verdict. */
  finish(): void {
    if (!unfinished.delete(this)) return;
    if (unfinished.size === 0) process.off('exit', finishAll);
    if (this.#secrets.isEmpty) return;
    this.scrubLogs();
    this.#attempt(RunFile.history, (path) => this.#scrubHistory(path));
  }

  #warn(text: string): void {
    this.warnings.push({ code: 'not-redacted', text });
    this.#announce(text);
  }

  #publishInvocations(path: string): void {
    for (const { text } of linesFrom(path)) {
      if (!text.includes('"invoke"') || !this.#secrets.mayBeIn(text)) continue;
      const { type, process, key, value } = JSON.parse(text) as Op;
      if (type !== 'invoke' || process === 'nemesis') continue;
      for (const each of stringsIn([key, value])) this.#secrets.publish(each);
    }
  }

  #scrubHistory(path: string): void {
    let hasRedactedResults = false;
    this.#rewrite(path, (line) => {
      const op = redactMessages(this.#secrets, JSON.parse(line) as Op);
      const redacted = JSON.stringify(redactResults(this.#secrets, op));
      hasRedactedResults ||= redacted !== JSON.stringify(op);
      return redacted;
    });
    if (!hasRedactedResults) return;
    const test = { ...readStoredTest(this.#directory), hasRedactedResults };
    writeRunFile(this.#directory, RunFile.test, test);
  }

  #scrubLog(name: string, redact: Redact, redactAny?: Redact): void {
    this.#attempt(name, (path) => {
      try {
        this.#rewrite(path, redact, redactAny);
      } catch (error) {
        rmSync(path);
        this.#warn(
          `${name} was deleted, because its secrets could not be hidden: ${messageOf(error)}`,
        );
      }
    });
  }

  /** `redact` gets the lines that may have a known secret, and `redactAny` all lines. */
  #rewrite(path: string, redact: Redact, redactAny?: Redact): void {
    if (redactAny === undefined && !this.#hasSecrets(path)) return;
    replaceFile(path, (write) => {
      let block = '';
      for (const { text } of linesFrom(path)) {
        const line = this.#secrets.mayBeIn(text) ? redact(text) : text;
        block += `${redactAny?.(line) ?? line}\n`;
        if (block.length < BLOCK_LENGTH) continue;
        write(block);
        block = '';
      }
      write(block);
    });
  }

  #hasSecrets(path: string): boolean {
    for (const { text } of linesFrom(path)) if (this.#secrets.mayBeIn(text)) return true;
    return false;
  }

  #attempt(name: string, work: (path: string) => void): void {
    const path = join(this.#directory, name);
    try {
      if (existsSync(path)) work(path);
    } catch (error) {
      this.#warn(`${path} may still contain secrets: ${messageOf(error)}`);
    }
  }
}

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}
