// One life of a program that performs operations for clients: what it is told, what it answers, and
// how it ends. A program that answers what it should not is not trusted with anything further.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { type ClockTimer, createRealClock } from '../../base/clock.ts';
import { type Json, type JsonObject, jsonLine } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import { createLineSplitter } from '../../node/line-splitter.ts';
import { fail, info, type Outcome, ok } from '../../system/outcome.ts';
import { killGroup, startProgram } from './start-program.ts';

/** How long it may take until it can serve a client, be it on a busy machine. */
const OPEN_MS = 20_000;
/** How long it may take to end once it was told that it is not needed any more. */
const GRACE_MS = 1_000;
/** So much of a line is shown. */
const SHOWN_LENGTH = 160;
/** So much of what it wrote to stderr is remembered. */
const LAST_WORDS_LENGTH = 2_000;

/** What it is told, to be written as JSON. */
export type Message = Readonly<Record<string, unknown>>;

export interface LifeParts {
  readonly command: readonly string[];
  /** Where it is started, so that paths in the command are relative to it. */
  readonly folder: string;
  /** Told once, when it ended or had to be ended because of a mistake of its own. */
  readonly onMistake: (text: string) => void;
  /** Parses a line. Returns the text if it is not JSON. */
  readonly read: (line: string) => Json;
  readonly onAnswer: () => void;
}

/** An operation without an answer. */
interface Owed {
  readonly signal: AbortSignal;
  readonly settle: (outcome: Outcome<Json | undefined>) => void;
}

/** Rejects with an `InputError` where there is no such program. */
export async function startLife(parts: LifeParts): Promise<ClientLife> {
  const child = await startProgram('client program', parts.command, parts.folder);
  return new ClientLife(child, parts);
}

export class ClientLife {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #parts: LifeParts;
  readonly #owed = new Map<number, Owed>();
  /** The id of the last operation that it was given. */
  #last = 0;
  /** What that was when it answered last. */
  #heard = 0;
  #lastWords = '';
  #patience: ClockTimer | null = null;
  /** It was told to end, or has ended. */
  #isOver = false;

  constructor(child: ChildProcessWithoutNullStreams, parts: LifeParts) {
    this.#child = child;
    this.#parts = parts;
    const takeOut = createLineSplitter(
      (line) => this.#read(line),
      () => this.#accuse('wrote a line that is too long'),
    );
    child.stdout.setEncoding('utf8').on('data', takeOut);
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#lastWords = (this.#lastWords + text).slice(-LAST_WORDS_LENGTH);
    });
    // It may be gone by the time that it is written to; its end is told apart.
    child.stdin.on('error', () => undefined);
    child.once('close', (code, signal) => {
      this.#patience?.cancel();
      const how = code === null ? `by ${signal}` : `with code ${code}`;
      const [words] = this.#lastWords.trimEnd().split('\n').slice(-1);
      this.#accuse(`exited unexpectedly ${how}${words ? `: ${clip(words, SHOWN_LENGTH)}` : ''}`);
      this.#giveUp(info('client-ended', 'the client program stopped responding'));
    });
  }

  /** Whether it can be given an operation: it runs, and has answered since one ran out of time. */
  get isFit(): boolean {
    const isSilent = [...this.#owed].some(([id, { signal }]) => signal.aborted && id > this.#heard);
    return !this.#isOver && !isSilent;
  }

  /** Never rejects. */
  async open(message: Message): Promise<Outcome<Json | undefined>> {
    const silence = createRealClock().setTimer(OPEN_MS, () =>
      this.#accuse(
        `did not answer open within ${OPEN_MS / 1_000} s; it must flush stdout after each response`,
      ),
    );
    try {
      return await this.ask('open', message, new AbortController().signal);
    } finally {
      silence.cancel();
    }
  }

  /** Never rejects; what is answered too late is told too. */
  ask(type: string, message: Message, signal: AbortSignal): Promise<Outcome<Json | undefined>> {
    const id = ++this.#last;
    return new Promise((settle) => {
      if (this.#isOver) {
        settle(fail('client-ended', 'the client program has exited'));
        return;
      }
      this.#owed.set(id, { signal, settle });
      this.#tell({ type, id, ...message });
    });
  }

  close(process: number): void {
    if (this.#isOver) return;
    this.#tell({ type: 'close', process });
    if (!this.isFit) this.end();
  }

  /** Lets it end; at once where it still owes an answer. */
  end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#child.stdin.end();
    if (this.#owed.size > 0) this.kill();
    else this.#patience = createRealClock().setTimer(GRACE_MS, () => this.kill());
  }

  /** With all that it has started. */
  kill(): void {
    this.#isOver = true;
    killGroup(this.#child);
  }

  #tell(message: Message): void {
    this.#child.stdin.write(jsonLine(message));
  }

  #read(line: string): void {
    if (this.#isOver) return;
    const answer = parseAnswer(this.#parts.read(line));
    if (answer === null) {
      const right =
        'expected a line such as {"id": 7, "type": "ok", "value": 5}; write logs to stderr';
      this.#accuse(`wrote an invalid response: ${clip(line, SHOWN_LENGTH)}; ${right}`);
      return;
    }
    const { id, outcome } = answer;
    const owed = this.#owed.get(id);
    if (owed === undefined) {
      const isKnown = id > 0 && id <= this.#last;
      this.#accuse(
        isKnown ? `answered ${id} twice` : `answered ${id}, which is not the id of any request`,
      );
      return;
    }
    this.#heard = this.#last;
    this.#owed.delete(id);
    this.#parts.onAnswer();
    owed.settle(outcome);
  }

  /** Ends it for a mistake, of which the operations in progress are told. */
  #accuse(mistake: string): void {
    if (this.#isOver) return;
    this.kill();
    const text = `${this.#parts.command.join(' ')} ${mistake}`;
    this.#parts.onMistake(text);
    this.#giveUp(info('client-misspoke', text));
  }

  #giveUp(outcome: Outcome<never>): void {
    for (const { settle } of this.#owed.values()) settle(outcome);
    this.#owed.clear();
  }
}

interface ClientAnswer {
  readonly id: number;
  readonly outcome: Outcome<Json | undefined>;
}

function parseAnswer(answer: Json): ClientAnswer | null {
  const { id, type, value, error } = Object(answer) as JsonObject;
  if (typeof id !== 'number') return null;
  if (type === 'ok') return { id, outcome: ok(value) };
  if (type !== 'fail' && type !== 'info') return null;
  const { code = type, text = code } = Object(error) as JsonObject;
  const outcome = (type === 'fail' ? fail : info)(String(code), String(text));
  return { id, outcome };
}
