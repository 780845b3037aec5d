// Copies the nodes' data directories into the run's folder, for `--keep-data`. The cluster is gone
// before the verdict is known, so every such run makes the copy, and a valid run deletes it.

import { existsSync, rmSync } from 'node:fs';
import { mkdir, open, rm } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { count, sanitize } from '../../base/text.ts';
import type { RunWarning } from '../../results/run.ts';
import type { SaveData } from '../../runtime/observation/data-files.ts';
import type { RunDependencies } from '../dependencies.ts';

/** A secret may span two chunks. An encoding takes at most this many bytes for each character. */
const ENCODED_BYTES_MAX = 12;
/** Keeps the warning short. It still counts all files. */
const NAMED_MAX = 5;

type Parts = Pick<RunDependencies, 'secrets' | 'signal' | 'observer'>;

export class KeptData {
  readonly #root: string;
  readonly #parts: Parts;
  readonly #problems: string[] = [];
  /** Replacing a secret would break a file's offsets and checksums, so the file is left out. */
  readonly #withSecrets: string[] = [];

  constructor(directory: string, parts: Parts) {
    this.#root = join(directory, 'data');
    this.#parts = parts;
  }

  readonly save: SaveData = async (node, files) => {
    if (this.#parts.signal.aborted) return;
    try {
      for await (const { path, content } of files) {
        const target = join(this.#root, join('/', node), join('/', path));
        if (this.#hasSecret(path)) {
          for await (const _ of content ?? []) this.#parts.signal.throwIfAborted();
          this.#withSecrets.push(target);
          continue;
        }
        await mkdir(content === null ? target : dirname(target), { recursive: true, mode: 0o700 });
        if (content !== null) await this.#copy(content, target);
      }
    } catch (error) {
      this.#problems.push(`the copy of ${node} is incomplete: ${messageOf(error)}`);
    }
  };

  /** Reports where the data is, and what is missing from it. Returns the latter. */
  keep(): readonly RunWarning[] {
    const omitted = this.#withSecrets.map((path) => relative(this.#root, path));
    const hasData = existsSync(this.#root);
    const notes = [...(hasData ? [] : ['no data was found']), ...this.#problems];
    if (omitted.length > 0) {
      const names = omitted.slice(0, NAMED_MAX).join(', ');
      const more = omitted.length > NAMED_MAX ? ', …' : '';
      notes.push(`left out ${count(omitted.length, 'file')} with secrets: ${names}${more}`);
    }
    const textOf = (note: string): string => `--keep-data: ${sanitize(note)}`;
    const { observer } = this.#parts;
    if (hasData) observer.warning?.(textOf(`the nodes' data is in ${this.#root}`));
    for (const note of notes) observer.warning?.(textOf(note));
    return notes.map((note) => ({ code: 'not-saved', text: textOf(note) }));
  }

  discard(): void {
    rmSync(this.#root, { recursive: true, force: true });
  }

  #hasSecret(text: string): boolean {
    return (this.#parts.secrets?.redactExactly(text) ?? text) !== text;
  }

  /** Scans each chunk before writing it, so that a killed run leaves no secret behind. */
  async #copy(content: AsyncIterable<Uint8Array>, target: string): Promise<void> {
    const { secrets, signal } = this.#parts;
    const longest = (secrets?.known.values ?? []).reduce((n, { length }) => Math.max(n, length), 0);
    const file = await open(target, 'w', 0o600);
    let window = Buffer.alloc(0);
    let hasSecret = false;
    let isComplete = false;
    try {
      for await (const chunk of content) {
        signal.throwIfAborted();
        if (longest > 0 && !hasSecret) {
          window = Buffer.concat([window.subarray(-longest * ENCODED_BYTES_MAX), chunk]);
          hasSecret = this.#hasSecret(window.toString());
        }
        if (!hasSecret) await file.appendFile(chunk);
      }
      if (hasSecret) this.#withSecrets.push(target);
      else isComplete = true;
    } finally {
      await file.close();
      if (!isComplete) await rm(target);
    }
  }
}
