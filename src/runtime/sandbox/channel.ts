// Requests and answers as JSON lines, over the stdin and stdout of one of Ordeal's own processes.

import { debugLog } from '../../base/debug.ts';
import { HarnessError, messageOf } from '../../base/errors.ts';
import { jsonLine } from '../../base/json.ts';
import { createLineSplitter } from '../../node/line-splitter.ts';
import { withDeadline } from '../host/with-deadline.ts';
import type { AgentAnswer } from './agent-main.ts';

const ANSWER_DEADLINE_MS = 30_000;
const log = debugLog('sandbox');

/** An agent's stdin, stdout and stderr, however they are had. */
export interface AgentLine {
  write(text: string): void;
  close(): void;
  /** Called once, before anything is written. */
  listen(ears: AgentEars): void;
}

export interface AgentEars {
  /** In chunks as they come. */
  readonly output: (text: string) => void;
  readonly complaint: (text: string) => void;
  /** The line is gone for good; may be called more than once. */
  readonly lost: (reason: string) => void;
}

interface Waiting {
  resolve(output: string): void;
  reject(error: Error): void;
}

/** A `Notice` is a message that the other end sends without a request. */
export class Channel<Notice extends object> {
  protected answerDeadlineMs = ANSWER_DEADLINE_MS;
  readonly #line: AgentLine;
  readonly #where: string;
  readonly #waiting = new Map<number, Waiting>();
  readonly #ready: Promise<string>;
  #lost: string | null = null;
  #onLost: (reason: string) => void = () => undefined;
  #onNotice: (notice: Notice) => void = () => undefined;
  #closed = false;
  #nextId = 1;
  #errorText = '';

  constructor(line: AgentLine, where: string) {
    this.#line = line;
    this.#where = where;
    this.#ready = new Promise((resolve, reject) => this.#waiting.set(0, { resolve, reject }));
    // A start that fails is told by the start itself; nobody may be waiting for this yet.
    this.#ready.catch(() => undefined);
    line.listen({
      output: createLineSplitter((answer) => this.#answered(answer)),
      complaint: (text) => {
        this.#errorText = `${this.#errorText}${text}`.slice(-2_000);
      },
      lost: (reason) => this.#lose(reason),
    });
  }

  async ready(): Promise<void> {
    await withDeadline(this.#ready, ANSWER_DEADLINE_MS, `the agent in ${this.#where}`);
  }

  onNotice(callback: (notice: Notice) => void): void {
    this.#onNotice = callback;
  }

  onLost(callback: (reason: string) => void): void {
    this.#onLost = callback;
  }

  close(): void {
    this.#closed = true;
    this.#line.close();
  }

  /** Sends a message that has no answer. */
  protected notify(message: object): void {
    if (!this.#closed && this.#lost === null) this.#line.write(jsonLine(message));
  }

  /** `waitMs` is how long the request itself may wait, which does not count toward the deadline. */
  protected async ask(
    request: object,
    what: string,
    logged: string | null = what,
    waitMs = 0,
  ): Promise<string> {
    if (logged !== null) log('%s: %s', this.#where, logged);
    const id = this.#nextId;
    this.#nextId += 1;
    const answer = new Promise<string>((resolve, reject) => {
      if (this.#lost !== null) reject(new Error(this.#lost));
      this.#waiting.set(id, { resolve, reject });
      if (this.#closed) reject(new Error('its agent was closed'));
      else this.#line.write(jsonLine({ ...request, id }));
    });
    try {
      return await withDeadline(answer, this.answerDeadlineMs + waitMs, what);
    } catch (error) {
      throw new HarnessError({
        message: `${what} failed in ${this.#where}: ${messageOf(error)}`,
        hint: 'run `ordeal doctor` to check sandbox support on this machine',
        cause: error,
      });
    } finally {
      this.#waiting.delete(id);
    }
  }

  #answered(line: string): void {
    let answer: AgentAnswer | Notice;
    try {
      answer = JSON.parse(line) as AgentAnswer | Notice;
    } catch {
      return; // Not from the agent: only it writes JSON here.
    }
    if (!('id' in answer)) {
      if (!this.#closed) this.#onNotice(answer);
      return;
    }
    const waiting = this.#waiting.get(answer.id);
    if (answer.ok) waiting?.resolve(answer.output);
    else waiting?.reject(new Error(answer.output.trim()));
  }

  #lose(reason: string): void {
    if (this.#lost !== null) return;
    const said = this.#errorText.trim().split('\n').at(-1) ?? '';
    this.#lost = said === '' ? reason : `${reason}: ${said}`;
    for (const waiting of this.#waiting.values()) waiting.reject(new Error(this.#lost));
    if (!this.#closed) this.#onLost(this.#lost);
  }
}
