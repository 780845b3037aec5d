// A build of a checkout that contains every mutant, and runs commands with one of them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { reasonOf } from '../../src/verdict/reasons.ts';
import { Checkout } from '../hunt/checkout.ts';
import { instrument, mutableFiles, readSystemFile, SWITCH } from './instrument.ts';

/**
 * Some mutants spin or flood their peers. The time is about ten times that of a simulated gate, and two
 * heaps of this size fit into a small machine.
 */
const LIMITS = { timeMs: 120_000, heapMiB: 1_500 };

export interface Ending {
  /** `broken`: the command hung, or ended without a verdict. */
  readonly status: 'valid' | 'invalid' | 'unknown' | 'broken';
  /** The id of a finding, the code of a reason, or how the command broke. */
  readonly cause: string;
  /** Whether a check failed, or the system did not serve its clients. */
  readonly showsHarm: boolean;
}

interface Output {
  readonly gate?: {
    readonly status: Ending['status'];
    readonly id?: string | null;
    readonly cause: string | null;
    readonly gaps: readonly { readonly code: string }[];
  };
  readonly error?: { readonly message: string };
}

export class MutantBuild {
  readonly #checkout: Checkout;
  readonly #mutants = new Map<string, { readonly system: string; readonly number: number }>();

  constructor(tree: string) {
    this.#checkout = new Checkout(tree);
    const { folder } = this.#checkout;
    for (const { system, file } of mutableFiles(folder)) {
      const { text, ids } = instrument(file, readSystemFile(folder, file), this.#mutants.size);
      for (const id of ids) this.#mutants.set(id, { system, number: this.#mutants.size });
      writeFileSync(join(folder, 'systems', file), text);
    }
  }

  async build(): Promise<void> {
    await execa(process.execPath, ['scripts/build.mjs'], { cwd: this.#checkout.folder });
  }

  /** Undefined if the checkout's source no longer has this mutant. */
  systemOf(id: string): string | undefined {
    return this.#mutants.get(id)?.system;
  }

  /** Without a mutant, the system is the correct one. */
  async run(id: string | null, words: string): Promise<Ending> {
    const { folder } = this.#checkout;
    const cwd = mkdtempSync(join(folder, 'trial-'));
    const command = [`--max-old-space-size=${LIMITS.heapMiB}`, join(folder, 'bin/ordeal.mjs')];
    const { stdout, timedOut, signal, exitCode } = await execa(
      process.execPath,
      [...command, ...words.split(' '), '--invariants', 'off', '--json'],
      {
        cwd,
        env: { [SWITCH]: String(id === null ? -1 : this.#mutants.get(id)?.number) },
        timeout: LIMITS.timeMs,
        killSignal: 'SIGKILL',
        stderr: 'ignore',
        reject: false,
      },
    );
    rmSync(cwd, { recursive: true, force: true });
    if (timedOut) return broken('hung');
    return stdout === ''
      ? broken(`ended with ${signal ?? exitCode}`)
      : endingOf(JSON.parse(stdout));
  }

  remove(): void {
    this.#checkout.remove();
  }
}

function broken(cause: string): Ending {
  return { status: 'broken', cause, showsHarm: false };
}

function endingOf({ gate, error }: Output): Ending {
  if (gate === undefined) return broken(error?.message ?? 'no verdict');
  const { status, id, cause, gaps } = gate;
  if (status !== 'unknown')
    return { status, cause: id ?? cause ?? status, showsHarm: status === 'invalid' };
  const outage = gaps.find(({ code }) => reasonOf(code).kind === 'system');
  return { status, cause: outage?.code ?? cause ?? status, showsHarm: outage !== undefined };
}
