// The files that a run writes while it goes on. A disk that refuses them must neither keep what was
// broken from being healed nor hide what was found: the first refusal is told, and nothing more is
// written.

import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { HarnessError, messageOf } from '../../base/errors.ts';
import { causesOf } from '../../base/host/system-error.ts';
import type { Json } from '../../base/json.ts';
import { type LineFile, type LineFileOptions, openLineFile } from '../../base/line-file.ts';
import { redactRecord } from '../../base/secrets/redact-json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import type { Doubt } from '../../results/run.ts';
import type { RecordMessage } from '../../runtime/observation/message-trace.ts';
import { RunFile } from './stored-run.ts';

export class RunFiles {
  readonly #directory: string | null;
  readonly #onRefusal: (doubt: Doubt) => void;
  readonly #open: LineFile[] = [];
  readonly #secrets: Secrets | undefined;
  #refused = false;

  /** `directory` is null where nothing is kept. */
  constructor(directory: string | null, onRefusal: (doubt: Doubt) => void, secrets?: Secrets) {
    this.#secrets = secrets;
    this.#directory = directory;
    this.#onRefusal = onRefusal;
  }

  /** A file of lines that never throws; null where nothing is kept. */
  open(name: string, options?: LineFileOptions): LineFile | null {
    const directory = this.#directory;
    if (directory === null) return null;
    const path = join(directory, name);
    let file: LineFile | null = null;
    this.#try(() => {
      mkdirSync(directory, { recursive: true });
      file = openLineFile(path, options);
    });
    const safe: LineFile = {
      path,
      write: (line) => this.#try(() => file?.write(line)),
      flush: () => this.#try(() => file?.flush()) ?? null,
      close: () =>
        this.#guard(() => {
          file?.close();
          // What is written to a file that was removed goes nowhere, and is no error.
          if (existsSync(path)) return;
          throw new HarnessError({ message: `${path} was removed during the run` });
        }),
    };
    this.#open.push(safe);
    return safe;
  }

  /** Writes values to a file, one a line. */
  openJson(name: string, options?: LineFileOptions): (value: Json) => void {
    const file = this.open(name, options);
    return (value) => file?.write(JSON.stringify(redactRecord(this.#secrets, value)));
  }

  close(): void {
    for (const file of this.#open) file.close();
  }

  #try<Result>(act: () => Result): Result | undefined {
    return this.#refused ? undefined : this.#guard(act);
  }

  /** Reports only the first error. */
  #guard<Result>(act: () => Result): Result | undefined {
    try {
      return act();
    } catch (error) {
      if (this.#refused) return undefined;
      this.#refused = true;
      this.#onRefusal(doubtOfRefusal(error));
      return undefined;
    }
  }
}

/** What it means for a run that something could not be written. */
function doubtOfRefusal(error: unknown): Doubt {
  return doubtOfFullDisk(error) ?? { code: 'record-lost', text: messageOf(error) };
}

/** Null where something else is wrong than a full disk. */
export function doubtOfFullDisk(error: unknown): Doubt | null {
  const codes = [error, ...causesOf(error)].map(
    (each) => (each as { code?: unknown } | null)?.code,
  );
  if (!codes.includes('ENOSPC') && !codes.includes('EDQUOT')) return null;
  return { code: 'disk-full', text: `the disk is full: ${messageOf(error)}` };
}

/** `messages.jsonl`: every message, where it was asked for and the runtime carries them itself. */
export interface MessageLog {
  /**
   * For the cluster's spec. Empty where nobody wants messages: a runtime then makes nothing for
   * them.
   */
  readonly recorder: { readonly onMessage?: RecordMessage };
  /**
   * Returns why the file is not whole, or null: a full disk must not end the run, and must not go
   * unsaid.
   */
  close(): string | null;
}

/** Keeps messages in a file of `directory` (null: nowhere), and tells `onMessage` of each. */
export function openMessageLog(directory: string | null, onMessage?: RecordMessage): MessageLog {
  if (directory === null) {
    return { recorder: onMessage === undefined ? {} : { onMessage }, close: () => null };
  }
  const file = openLineFile(join(directory, RunFile.messages));
  let failure: string | null = null;
  const record: RecordMessage = (event) => {
    onMessage?.(event);
    if (failure !== null) return;
    try {
      file.write(JSON.stringify(event));
    } catch (error) {
      failure = messageOf(error);
    }
  };
  return {
    recorder: { onMessage: record },
    close() {
      file.close();
      return failure;
    },
  };
}
