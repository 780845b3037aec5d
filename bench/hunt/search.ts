// One search for what is wrong, by the command itself, until it finds something or time is over.

import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { cpuSeconds } from '../support/processor-time.ts';

/** The exit code for words that the command does not understand. */
const USAGE = 254;
/** Less is not enough to begin. */
const STARTING_S = 1;
const STORING_S = 10;
/** Between two looks at what a process has used. */
const LOOK_MS = 50;

export interface Search {
  /** The folder of the built command. */
  readonly folder: string;
  readonly words: readonly string[];
  readonly firstSeed: number;
  /** Null where time alone decides. */
  readonly seedsMax: number | null;
  /** CPU seconds: the machine may do other work as well. */
  readonly limit: number;
  /** Whether the run that is stored in a folder is `invalid` without the mistake too. */
  readonly blamesRight: (directory: string) => Promise<boolean>;
}

export interface Found {
  /**
   * `found`: a run was `invalid`. `doubted`: none was, but some were `unknown`, which those of the
   * right system hardly ever are. `missed`: all were `valid`. `blamed`: the run that was `invalid`
   * is so for the right system too, which is a mistake of ours.
   */
  readonly result: 'found' | 'doubted' | 'missed' | 'blamed';
  /** Seeds that were tried, the one that found it included. */
  readonly seeds: number;
  /** CPU time of the command, from its start to its end, checking and storing included. */
  readonly seconds: number;
  /** Null where time was over and the checkout, an older one, does not tell then. */
  readonly simulatedSeconds: number | null;
  /** What failed, as the command names it, or the first doubt; null where there is neither. */
  readonly signature: string | null;
}

/** What a search prints with `--json`. Older ones print an `error` alone when interrupted. */
interface Printed {
  readonly exitCode: number;
  readonly seeds?: readonly {
    readonly seed: number;
    readonly verdict: string;
    readonly signature: string | null;
    readonly text: string;
    readonly simulatedSeconds: number;
  }[];
  readonly stored?: readonly { readonly seed: number; readonly directory: string }[];
  readonly error?: { readonly code: string; readonly message: string };
}

/** `--bail` stops at runs that are `unknown` too; the search goes on after those. */
export async function search(options: Search): Promise<Found> {
  const { words, folder, firstSeed, seedsMax, limit } = options;
  let seconds = 0;
  const run = async (asked: readonly string[], more: number): Promise<Printed | null> => {
    const { printed, used } = await ask(folder, asked, more);
    seconds += used;
    return printed;
  };
  let seeds = 0;
  let simulated = 0;
  let doubt: string | null = null;
  const found = (result: Found['result'], signature: string | null, isWhole = true): Found => {
    const simulatedSeconds = isWhole ? simulated : null;
    return { result, seeds, seconds, simulatedSeconds, signature };
  };
  while (seeds < (seedsMax ?? Number.POSITIVE_INFINITY) && limit - seconds > STARTING_S) {
    const range = ['--seed', `${firstSeed + seeds}`];
    if (seedsMax !== null) range.push('--seeds', `${seedsMax - seeds}`);
    const asked = [...words, ...range];
    // It says nothing where it was stopped while it stored what it had found: it finds it again.
    const printed = (await run(asked, limit - seconds)) ?? (await run(asked, limit + STORING_S));
    const { error, seeds: tried = [], stored = [] } = printed ?? {};
    seeds += tried.length;
    for (const { simulatedSeconds } of tried) simulated += simulatedSeconds;
    const failed = tried.find(({ verdict }) => verdict === 'invalid');
    if (failed !== undefined) {
      const kept = stored.findLast(({ seed }) => seed === failed.seed);
      const isBlame =
        kept !== undefined && (await options.blamesRight(resolve(folder, kept.directory)));
      return found(isBlame ? 'blamed' : 'found', failed.signature);
    }
    doubt ??= tried.find(({ verdict }) => verdict === 'unknown')?.text ?? null;
    if (printed === null) break;
    if (error === undefined) continue;
    if (error.code !== 'interrupted') return found('doubted', error.message, false);
    const counted = /after ([\d,]+) of/.exec(error.message)?.[1] ?? '0';
    seeds += Number(counted.replaceAll(',', ''));
    return found(doubt === null ? 'missed' : 'doubted', doubt, false);
  }
  return found(doubt === null ? 'missed' : 'doubted', doubt);
}

/** What it printed is null where it was stopped before it could say anything. */
async function ask(
  folder: string,
  words: readonly string[],
  limit: number,
): Promise<{ printed: Printed | null; used: number }> {
  const main = join(folder, 'dist/cli.mjs');
  const command = execa(process.execPath, [main, ...words, '--json'], {
    cwd: folder,
    reject: false,
  });
  let used = 0;
  let isStopped = false;
  const looks = setInterval(() => {
    used = cpuSeconds(command.pid) ?? used;
    if (used < limit || isStopped) return;
    isStopped = command.kill('SIGINT');
  }, LOOK_MS);
  const { stdout, stderr } = await command.finally(() => clearInterval(looks));
  const printed = stdout === '' ? null : (JSON.parse(stdout) as Printed);
  if (printed?.exitCode === USAGE || (printed === null && !isStopped)) {
    throw new Error(`ordeal ${words.join(' ')} searches for nothing: ${stderr}`);
  }
  return { printed, used };
}
