// A client in any language: a program that is told of each operation by a line of JSON, and answers
// by another. One for each client, or one for all; docs/reference/clients.md has the protocol.

import type { OperationShape } from '../../../workloads/workload.ts';
import { InputError } from '../../base/errors.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import type { ClientLinks } from '../../config/definition.ts';
import { keysOf, problemIn, withDottedPath } from '../../schema/problem.ts';
import type { ClientRun } from '../../system/client-run.ts';
import { type Call, isOutcome, type Outcome, ok } from '../../system/outcome.ts';
import type { ClientMaker } from '../client-maker.ts';
import { answerReaderFor } from '../http/responses.ts';
import { type ClientLife, startLife } from './client-life.ts';
import { Program } from './program.ts';

/**
 * The run is aborted after this many programs have failed before any reply. A few failures can be
 * chance, but a program that cannot start must not be restarted for the whole run.
 */
const FRUITLESS_MAX = 10;

/** Settings for a client that runs as a separate program. */
export interface ProcessClientSettings {
  /** The program and its arguments. Paths are relative to the config file's directory. */
  readonly command: readonly string[];
  /** `client` starts one process per client. `run` shares one process among all clients. */
  readonly per?: 'client' | 'run';
}

/** The JSON Schema for the argument of `processClient`. */
export const processClientSchema = {
  type: 'object',
  description: 'a client in any language: a program that reads and writes JSON lines',
  additionalProperties: false,
  required: ['command'],
  properties: {
    command: {
      type: 'array',
      description: 'the program and its arguments; paths are relative to this file',
      items: { type: 'string', minLength: 1 },
      minItems: 1,
    },
    per: {
      enum: ['client', 'run'],
      description: 'client: one process per client; run: one process shared by all clients',
    },
  },
} as const satisfies JsonObject;

/** Creates a client that runs as a separate program, written in any language. */
export function processClient(settings: ProcessClientSettings): ClientMaker {
  const runs = new WeakMap<ClientRun, ProgramsOfRun>();
  const open = async (links: ClientLinks) => {
    const { run, process, workload, home, addresses, options } = links;
    const programs = runs.get(run) ?? new ProgramsOfRun(settings, links);
    runs.set(run, programs);
    const [port] = Object.keys(addresses[home] ?? {});
    if (port === undefined) {
      const hint = 'write the client in TypeScript, and use request() to reach the nodes';
      throw new InputError({ message: 'a client program needs nodes with ports', hint });
    }
    // Whom it turns to is not seen from here: as far as anybody knows, its own node.
    links.address(port);
    const program = programs.take();
    const close = (): void => {
      program.close(process);
      programs.giveBack(program);
    };
    const about = { home, nodes: addresses, workload: workload.name, options };
    const opened = await program.open(process, about);
    if (opened.type !== 'ok') {
      close();
      throw new Error(opened.error.text);
    }
    const served = Object.entries(workload.operations).map(([f, shape]) => [
      f,
      (...words: unknown[]) => perform(program, process, { f, shape, words }),
    ]);
    return { [workload.name]: Object.fromEntries(served), close };
  };
  return Object.assign(open, {
    // The settings have not been checked yet.
    program: settings?.command?.[0],
    check() {
      const problem = problemIn(settings, processClientSchema);
      if (problem === null) return null;
      const { path, hint = "write it as command: ['python3', 'client.py']" } = problem;
      const field = keysOf(path)[0] ?? 'client';
      return { field, message: withDottedPath(problem), hint };
    },
  });
}

interface Asked {
  readonly f: string;
  readonly shape: OperationShape;
  readonly words: readonly unknown[];
}

async function perform(
  program: Program,
  process: number,
  { f, shape, words }: Asked,
): Promise<Outcome<Json | undefined>> {
  const { signal, timeoutMs } = words.at(-1) as Call;
  const key = shape.key ? { key: words[0] as Json } : {};
  const value = shape.takes === null ? {} : { value: words[shape.key ? 1 : 0] as Json };
  const outcome = await program.ask({ process, f, ...key, ...value, timeoutMs }, signal);
  // Whoever says `ok` has said enough where nothing is wanted.
  return shape.gives === null && isOutcome(outcome) && outcome.type === 'ok'
    ? ok(undefined)
    : outcome;
}

/** All that the clients of a run are served by. */
class ProgramsOfRun {
  readonly #settings: ProcessClientSettings;
  readonly #links: Pick<ClientLinks, 'folder' | 'run' | 'workload'>;
  readonly #all: Program[] = [];
  /** Those without a client. */
  readonly #idle: Program[] = [];
  #hasAnswered = false;
  /** What they did wrong before there was any answer. */
  readonly #fruitless: string[] = [];

  constructor(
    settings: ProcessClientSettings,
    links: Pick<ClientLinks, 'folder' | 'run' | 'workload'>,
  ) {
    this.#settings = settings;
    this.#links = links;
    const end = (): void => {
      for (const program of this.#all) program.end();
    };
    links.run.signal.addEventListener('abort', end, { once: true });
  }

  take(): Program {
    const isShared = this.#settings.per === 'run';
    const known = isShared ? this.#all[0] : this.#idle.pop();
    if (known !== undefined) return known;
    const made = new Program(() => this.#start());
    this.#all.push(made);
    return made;
  }

  giveBack(program: Program): void {
    this.#idle.push(program);
  }

  async #start(): Promise<ClientLife> {
    const { folder, run, workload } = this.#links;
    if (this.#fruitless.length >= FRUITLESS_MAX) {
      const message = `the client program failed ${FRUITLESS_MAX} times before its first response: ${this.#fruitless.at(-1)}`;
      const hint = 'docs/reference/clients.md describes the protocol';
      throw new InputError({ message, hint });
    }
    return startLife({
      ...{ command: this.#settings.command, folder },
      read: answerReaderFor(workload.name),
      onMistake: (text) => {
        run.misspoke(text);
        if (!this.#hasAnswered) this.#fruitless.push(text);
      },
      onAnswer: () => {
        this.#hasAnswered = true;
      },
    });
  }
}
