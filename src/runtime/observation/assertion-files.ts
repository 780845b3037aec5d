// Follows the files to which the Antithesis SDKs of one node write.
//
// A pipe does not work, because the Go SDK disables its output if it cannot truncate the file. Most
// SDKs truncate on opening, so a second process, such as a health check, would erase the lines of
// the first. Once a file has been opened, a new one therefore takes its path, and the old one is
// followed by its descriptor. Processes that open the path before that still share a file, so
// overwritten lines are reported as dropped output.

import {
  closeSync,
  type FSWatcher,
  fchmodSync,
  fstatSync,
  ftruncateSync,
  futimesSync,
  openSync,
  readSync,
  renameSync,
  watch,
} from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import type { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { createAssertionSplitter, type ReportAssertion } from './assertion-output.ts';

const POLL_MS = 25;
/** Most programs never open the file, and the watcher reports those that do. */
const UNUSED_POLL_MS = 500;
/** For each start of a process. Later output is discarded. */
const BYTES_MAX = 16 * 1024 * 1024;
const LINES_MAX = 50_000;
/** The Java SDK opens the file again for every line. The last file stays at the path. */
const FILES_MAX = 128;
const CHUNK_BYTES = 64 * 1024;
/** Each read compares the whole file, so a larger one is only polled. */
const WATCHED_BYTES_MAX = 256 * 1024;
const OVERWRITTEN =
  'processes that opened the file at the same time overwrote each other’s lines; print assertions as log lines instead';

export class AssertionFiles {
  readonly #clock: Clock;
  readonly #report: ReportAssertion;
  readonly #paths = new Map<string, FollowedPath>();

  constructor(clock: Clock, report: ReportAssertion) {
    this.#clock = clock;
    this.#report = report;
  }

  /** Call before each start of a process. Reads what its previous incarnation has left. */
  open(path: string): void {
    this.#paths.get(path)?.close();
    this.#paths.set(path, new FollowedPath(path, this.#clock, this.#report));
  }

  /** Reads the remaining lines. */
  close(): void {
    for (const followed of this.#paths.values()) followed.close();
    this.#paths.clear();
  }
}

interface OpenFile {
  readonly fd: number;
  readonly decoder: StringDecoder;
  readonly split: (chunk: string) => void;
  watcher?: FSWatcher;
  /** 0 until a program opens the file. */
  modifiedMs: number;
  /** The bytes that were read so far. */
  content: Buffer;
}

class FollowedPath {
  readonly #path: string;
  readonly #report: ReportAssertion;
  readonly #files: OpenFile[] = [];
  #timer: ReturnType<Clock['setTimer']>;
  #bytes = 0;
  #lines = 0;

  constructor(path: string, clock: Clock, report: ReportAssertion) {
    this.#path = path;
    this.#report = report;
    this.#guard(() => this.#replace());
    const poll = (): void => {
      this.#readAll();
      this.#replaceIfOpened();
      const isUnused = this.#files.length === 1 && this.#files[0]?.watcher !== undefined;
      this.#timer = clock.setTimer(isUnused ? UNUSED_POLL_MS : POLL_MS, poll);
    };
    this.#timer = clock.setTimer(POLL_MS, poll);
  }

  close(): void {
    this.#timer.cancel();
    // An overwrite within one tick of the file system's clock changes neither size nor time.
    for (const file of this.#files) file.modifiedMs = 0;
    this.#readAll();
    for (const { fd, split, watcher } of this.#files.splice(0)) {
      watcher?.close();
      split('\n');
      closeSync(fd);
    }
  }

  get #isFull(): boolean {
    return this.#bytes > BYTES_MAX || this.#lines > LINES_MAX;
  }

  #guard(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.#report({ kind: 'dropped', text: messageOf(error) });
    }
  }

  #replaceIfOpened(): void {
    const isOpened = (this.#files.at(-1)?.modifiedMs ?? 0) !== 0;
    if (isOpened && this.#files.length < FILES_MAX) this.#guard(() => this.#replace());
  }

  #replace(): void {
    const fd = openSync(`${this.#path}.new`, 'wx+');
    const file: OpenFile = {
      fd,
      decoder: new StringDecoder(),
      split: createAssertionSplitter((output) => {
        this.#lines += 1;
        if (this.#lines <= LINES_MAX + 1) this.#report(output);
      }),
      modifiedMs: 0,
      content: Buffer.alloc(0),
    };
    this.#files.push(file);
    // The program may run as any user, and may change its user.
    fchmodSync(fd, 0o666);
    futimesSync(fd, 0, 0);
    renameSync(`${this.#path}.new`, this.#path);
    this.#watch(file);
  }

  /** Reacts sooner than the next poll, which remains the fallback. */
  #watch(file: OpenFile): void {
    const changed = (): void => {
      this.#guard(() => this.#read(file));
      this.#replaceIfOpened();
      if (this.#isFull || file.content.length > WATCHED_BYTES_MAX) file.watcher?.close();
    };
    try {
      file.watcher = watch(this.#path, { persistent: false }, changed).on('error', () => undefined);
    } catch {
      // The machine's limit on watches has been reached.
    }
  }

  #readAll(): void {
    for (const file of this.#files) this.#guard(() => this.#read(file));
  }

  #read(file: OpenFile): void {
    const { fd, content: before } = file;
    const { size, mtimeMs } = fstatSync(fd);
    if (this.#isFull) {
      if (size > 0) ftruncateSync(fd);
      return;
    }
    if (size === before.length && mtimeMs === file.modifiedMs) return;
    file.modifiedMs = mtimeMs;
    file.content = readStart(fd, Math.min(size, BYTES_MAX + 1));
    let offset = before.length;
    if (!file.content.subarray(0, offset).equals(before)) {
      // The last file stays at the path, where each health check truncates it.
      const isLast = file === this.#files[FILES_MAX - 1];
      this.#report(isLast ? { kind: 'reused', text: '' } : { kind: 'dropped', text: OVERWRITTEN });
      file.split('\n');
      offset = 0;
    }
    for (; !this.#isFull; offset += CHUNK_BYTES) {
      const chunk = file.content.subarray(offset, offset + CHUNK_BYTES);
      if (chunk.length === 0) return;
      this.#bytes += chunk.length;
      file.split(file.decoder.write(chunk));
    }
    this.#report({ kind: 'dropped', text: 'a process wrote more than 16 MiB or 50,000 lines' });
  }
}

function readStart(fd: number, length: number): Buffer {
  const buffer = Buffer.allocUnsafe(length);
  return buffer.subarray(0, readSync(fd, buffer, 0, length, 0));
}
