// Finds the tests in a `store/` folder of Jepsen or Maelstrom: `store/NAME/TIMESTAMP/`.

import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { InputError, messageOf } from '../base/errors.ts';
import { readHead, reading } from '../base/input/read-file.ts';
import { RunFile, readStoredRun, type StoredRun } from '../run/stored/stored-run.ts';

/** The folder of one test. */
export interface StoredTest {
  readonly folder: string;
  /** Null where the test ended before it wrote a history. */
  readonly history: string | null;
  /** The path of `results.edn`, or null. */
  readonly results: string | null;
}

/** What a test's folder and log record about how it was checked. */
export interface RecordedOptions {
  /** The workload, where the test has the name of one of Maelstrom's. */
  readonly workload?: string;
  readonly consistency?: readonly string[];
  readonly totalAmount?: number;
}

/** In a test that `ordeal maelstrom` wrote: the folder with `test.json` and `results.json`. */
export const ORDEAL_FOLDER = 'ordeal';

const HISTORIES = ['history.edn', 'history.edn.gz', 'history.txt'] as const;
/** These are written while a test runs, so they are complete only if it has results. */
const JOURNALS = ['test.jepsen', 'jepsen.log'] as const;
/** `store/NAME/TIMESTAMP`, from the folder above `store`. */
const DEPTH_MAX = 3;
/** The test's options are printed at the start of `jepsen.log`. */
const LOG_HEAD_BYTES = 2 ** 18;

const MAELSTROM_WORKLOADS: ReadonlyMap<string, string> = new Map([
  ...['broadcast', 'echo', 'g-counter', 'g-set', 'kafka', 'pn-counter', 'unique-ids'].map(
    (name) => [name, name] as const,
  ),
  ['lin-kv', 'register'],
  ['txn-list-append', 'list-append'],
  ['txn-rw-register', 'rw-register'],
]);

/**
 * The test in `folder`, or all tests below it, sorted by path. Links below it, such as `latest`,
 * are not followed. Empty for a path that is no folder.
 */
export function findStoredTests(folder: string, depth = 0): readonly StoredTest[] {
  try {
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
    const entries = readdirSync(folder, { withFileTypes: true });
    const files = entries.filter((entry) => !entry.isDirectory()).map(({ name }) => name);
    const test = testIn(folder, files);
    if (test !== null) return [test];
    if (depth === DEPTH_MAX) return [];
    return entries
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => name)
      .sort()
      .flatMap((name) => findStoredTests(join(folder, name), depth + 1));
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    throw new InputError({ message: `${folder} cannot be read: ${messageOf(cause)}`, cause });
  }
}

function testIn(folder: string, files: readonly string[]): StoredTest | null {
  const first = (names: readonly string[]): string | null => {
    const name = names.find((each) => files.includes(each));
    return name === undefined ? null : join(folder, name);
  };
  // Maelstrom's history.edn can lack the results of Kafka's final polls; history.txt has them.
  const isKafka = basename(dirname(realpathSync(folder))) === 'kafka';
  const history = first(isKafka ? ['history.txt', ...HISTORIES] : HISTORIES);
  const [journal, results] = [first(JOURNALS), first(['results.edn'])];
  if (history === null && journal === null && results === null) return null;
  return { folder, history: history ?? (results === null ? null : journal), results };
}

/** Null for a test that Jepsen or Maelstrom wrote. Throws an `InputError` for damaged files. */
export function ordealRunOf({ folder }: StoredTest): StoredRun | null {
  const directory = join(folder, ORDEAL_FOLDER);
  return existsSync(join(directory, RunFile.test)) ? readStoredRun(directory) : null;
}

export function recordedOptions({ folder }: StoredTest): RecordedOptions {
  const log = headOf(join(folder, 'jepsen.log'));
  const option = (name: string, value: string): string | undefined =>
    new RegExp(`^[ {]:${name}\\s+${value}`, 'm').exec(log)?.[1];
  const name = option('name', '"([^"]*)"') ?? basename(dirname(realpathSync(folder)));
  const workload = MAELSTROM_WORKLOADS.get(name);
  const models = option('consistency-models', '(?:\\[|\\(|#\\{)([^\\])}]*)');
  const consistency = models?.match(/(?<=:)[^\s,]+/g) ?? undefined;
  const total = option('total-amount', '(-?\\d+)');
  return {
    ...(workload === undefined ? {} : { workload }),
    ...(consistency === undefined ? {} : { consistency }),
    ...(total === undefined ? {} : { totalAmount: Number(total) }),
  };
}

/** Empty where there is no such file. */
function headOf(path: string): string {
  const isFile = reading(path, () => statSync(path, { throwIfNoEntry: false })?.isFile());
  return isFile ? readHead(path, LOG_HEAD_BYTES).toString() : '';
}
