// What `ordeal list [WHAT] [NAME]` does: what there is, from the registries.

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { InputError, UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { findConfig } from '../../config/find-config.ts';
import { type Line, span } from '../../report/line.ts';
import type { Catalogue } from '../catalogue.ts';
import { type CatalogueName, catalogueNames } from '../catalogue-names.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';

interface ListOptions {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly config: string | null;
}

const DETAILS_HINT: Line = [span('dim', 'For details, run: ordeal list systems NAME')];

export async function run(
  { output }: CommandContext,
  [what, entryName]: readonly string[],
  options: ListOptions,
): Promise<ExitCode> {
  const known = catalogueNames.find((name) => name === what);
  if (what !== undefined && known === undefined) {
    throw new UsageError({
      message: `unknown list '${what}'`,
      hint: hintFor(what, catalogueNames),
    });
  }
  // A config is code, so only a list with systems loads one that the user did not name.
  const findsConfig = options.config === null && (known ?? 'systems') === 'systems';
  const found = findsConfig ? await readFoundCatalogue(output) : null;
  const lists = found ?? (await readCatalogue(options.config));
  const chosen = lists
    .filter(({ name }) => known === undefined || name === known)
    .map((list) => (entryName === undefined ? list : onlyEntry(list, entryName)));
  if (options.json) {
    output.json(Object.fromEntries(chosen.map(({ name, entries }) => [name, entries])));
  } else {
    const showsAllDetails = options.verbose || entryName !== undefined;
    output.result(chosen.flatMap((part, position) => partLines(part, position, showsAllDetails)));
  }
  return exitCodes.valid;
}

/** Several entries can match: different systems may use the same name for a planted bug. */
function onlyEntry(list: Catalogue, entryName: string): Catalogue {
  const entries = list.entries.filter(({ name }) => name === entryName);
  if (entries.length > 0) return { name: list.name, entries };
  const names = new Set(list.entries.map(({ name }) => name));
  throw new UsageError({
    message: `'${entryName}' is not in the list of ${list.name}`,
    hint: hintFor(entryName, [...names]),
  });
}

/** Null without a usable config nearby: a mistake in it must not hide the bundled entries. */
async function readFoundCatalogue(
  output: CommandContext['output'],
): Promise<readonly Catalogue[] | null> {
  // A config may print while it loads, as dotenv does, which would corrupt the JSON.
  const { write } = process.stdout;
  process.stdout.write = process.stderr.write.bind(process.stderr);
  try {
    const found = findConfig(process.cwd());
    return found && (await (await import('../catalogue.ts')).loadFoundCatalogue(found));
  } catch (error) {
    if (!(error instanceof InputError || error instanceof UsageError)) throw error;
    output.progress([span('dim', 'note  '), ` your config is not listed: ${error.message}`]);
    return null;
  } finally {
    process.stdout.write = write;
  }
}

/** The build stores the output of `list --json` here, so that `list` need not load every system. */
const STORED = new URL('catalogue.json', import.meta.url);

async function readCatalogue(config: string | null): Promise<readonly Catalogue[]> {
  if (config !== null || !existsSync(STORED)) {
    const { loadCatalogue } = await import('../catalogue.ts');
    return loadCatalogue(config === null ? null : resolve(config));
  }
  const stored: Record<CatalogueName, Catalogue['entries']> = JSON.parse(
    readFileSync(STORED, 'utf8'),
  );
  return catalogueNames.map((name) => ({ name, entries: stored[name] }));
}

function partLines(
  { name, entries }: Catalogue,
  position: number,
  showsAllDetails: boolean,
): Line[] {
  const isBrief = name === 'systems' && !showsAllDetails;
  const width = Math.max(0, ...entries.map((entry) => entry.name.length));
  return [
    ...(position === 0 ? [] : [[]]),
    [span('heading', `${name[0]?.toUpperCase()}${name.slice(1)}`)],
    ...entries.flatMap((entry): Line[] => [
      ['  ', span('strong', entry.name.padEnd(width)), `  ${entry.summary}`],
      ...Object.entries(isBrief ? {} : entry.details).map(
        ([label, text]): Line => [span('dim', `  ${' '.repeat(width)}  ${label}: ${text}`)],
      ),
    ]),
    ...(isBrief ? [DETAILS_HINT] : []),
  ];
}
