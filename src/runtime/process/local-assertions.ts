// Gives the local processes of one node a file each for their assertions.

import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { createRealClock } from '../../base/clock.ts';
import { shortHash } from '../../base/short-hash.ts';
import { AssertionFiles } from '../observation/assertion-files.ts';
import {
  ASSERTION_VARIABLE,
  type ReportAssertion,
  reportRedirection,
} from '../observation/assertion-output.ts';

type Environment = Readonly<Record<string, string>>;

export class LocalAssertions {
  readonly #directory: string;
  readonly #report: ReportAssertion;
  readonly #files: AssertionFiles;
  #isClosed = false;

  constructor(directory: string, report: ReportAssertion) {
    this.#directory = directory;
    this.#report = report;
    this.#files = new AssertionFiles(createRealClock(), report);
  }

  /** Call before each start of a process. Returns the variables to add to its environment. */
  open(name: string, env: Environment = {}): Environment {
    const custom = env[ASSERTION_VARIABLE] ?? process.env[ASSERTION_VARIABLE];
    if (this.#isClosed || reportRedirection(custom, this.#report)) return {};
    mkdirSync(this.#directory, { recursive: true });
    const path = resolve(this.#directory, `assertions-${shortHash(name)}.jsonl`);
    this.#files.open(path);
    return { [ASSERTION_VARIABLE]: path };
  }

  close(): void {
    this.#isClosed = true;
    this.#files.close();
  }
}
