// Chooses the Compose files of `ordeal init`, and names the others that the user may have meant.

import { dirname } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { count } from '../base/text.ts';
import {
  type Candidate,
  type ComposeFiles,
  defaultCandidate,
  findCandidates,
  projectPaths,
  selectedFiles,
} from '../config/compose/draft/find-files.ts';
import { initCommand } from '../config/compose/draft/init-command.ts';
import type { Environment } from '../config/compose/files/compose-value.ts';
import { programSeenIn } from '../config/draft-config.ts';
import { COMPOSE_NAMES } from '../config/find-config.ts';

/** A repository of examples has hundreds. */
const CANDIDATES_SHOWN = 10;
const SERVICES_SHOWN = 6;

export interface ComposeRequest {
  /** The files on the command line. */
  readonly names: readonly string[];
  readonly shell: Environment;
  /** Shows the lines, and resolves to the answer to the last one. Null if there is no terminal. */
  readonly ask: ((lines: readonly string[]) => Promise<string>) | null;
}

export interface ComposeChoice {
  /** Null if the folder has none, or if its own program was chosen. */
  readonly files: ComposeFiles | null;
  /** They name what was passed over without asking. */
  readonly notes: readonly string[];
}

/** Throws a `UsageError` if there are several projects, no default, and no terminal. */
export async function chooseCompose(
  folder: string,
  { names, shell, ask }: ComposeRequest,
): Promise<ComposeChoice> {
  const selected = selectedFiles(folder, names, shell);
  if (selected !== null)
    return { files: selected, notes: names.length > 0 ? [] : ['COMPOSE_FILE selected the files.'] };
  const candidates = findCandidates(folder);
  if (candidates.length === 0) return { files: null, notes: [] };
  const usual = defaultCandidate(candidates);
  if (ask !== null && candidates.length > 1)
    return { files: await askFor(candidates, usual, ask), notes: [] };
  const commands = (some: readonly Candidate[], flags: readonly string[]): string =>
    shortened(
      some.map((each) => `"${initCommand(folder, projectPaths(folder, each), flags)}"`),
      CANDIDATES_SHOWN,
    );
  const program = COMPOSE_NAMES.includes(String(usual?.paths)) ? null : programSeenIn(folder);
  // Beside the project's own program, a file in a subfolder may be an example, or a chart's values.
  if (program !== null && !candidates.some(isNamedAtTop)) {
    const note = `This directory has ${program}, which was chosen. To test a Compose file instead, delete the new config, and run ${commands(candidates, [])}.`;
    return { files: null, notes: [note] };
  }
  if (usual === undefined) {
    const other = program === null ? '' : `; or add --ignore-compose to test ${program}`;
    throw new UsageError({
      message: `found ${candidates.length} Compose files, and none is the default of this directory`,
      hint: `name the one to test: ${commands(candidates, [])}${other}`,
    });
  }
  const others = candidates.filter((each) => each !== usual);
  const notes = [
    others.length > 0 &&
      `${usual.paths[0]} was chosen, but ${count(others.length, 'other Compose file')} could be meant. To switch, run ${commands(others, ['--force'])}.`,
    program !== null &&
      `This directory also has ${program}. To test that instead, delete ordeal.yaml, and run "${initCommand(folder, [], ['--ignore-compose'])}".`,
  ];
  return { files: usual, notes: notes.filter((note) => note !== false) };
}

function isNamedAtTop({ paths }: Candidate): boolean {
  return paths.every((path) => dirname(path) === '.' && path.includes('compose'));
}

async function askFor(
  candidates: readonly Candidate[],
  usual: Candidate | undefined,
  ask: NonNullable<ComposeRequest['ask']>,
): Promise<Candidate> {
  const shown = candidates.slice(0, CANDIDATES_SHOWN);
  const rest = candidates.length - shown.length;
  const rows = shown.map(({ paths, services }, index) => {
    const names = services.length === 0 ? '' : ` (${shortened(services, SERVICES_SHOWN)})`;
    return `  ${index + 1}. ${paths.join(' with ')}${names}`;
  });
  const answer = await ask([
    'Found several Compose files:',
    ...rows,
    ...(rest === 0 ? [] : [`  and ${rest} more, which you can pass as in ordeal init FILE`]),
    `Which one do you want to test? ${usual ? `(${shown.indexOf(usual) + 1}) ` : ''}`,
  ]).then((text) => text.trim());
  const chosen =
    answer === ''
      ? usual
      : (shown[Number(answer) - 1] ?? candidates.find(({ paths }) => paths.at(-1) === answer));
  if (chosen !== undefined) return chosen;
  throw new UsageError({
    message: `expected a number from 1 to ${shown.length}, got ${JSON.stringify(answer)}`,
    hint: 'run init again, or name the file, as in ordeal init FILE',
  });
}

function shortened(items: readonly string[], max: number): string {
  const rest = items.length - max;
  return `${items.slice(0, max).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}
