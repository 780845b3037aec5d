// `ordeal init`: writes a config file for the current directory, and explains its choices.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { assert, UsageError } from '../../base/errors.ts';
import { sanitize } from '../../base/text.ts';
import { type ConfigDraft, draftConfig } from '../../config/draft-config.ts';
import { configsIn } from '../../config/find-config.ts';
import { registryFor } from '../../registry/open.ts';
import { type Line, span } from '../../report/line.ts';
import { chooseCompose } from '../choose-compose.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { foundSource, type KubernetesOptions, requestedSource } from '../init/choose-source.ts';
import { type DeploymentRequest, draftDeployment } from '../init/draft-deployment.ts';
import { nextSteps } from '../next-steps.ts';

const PORT_DEFAULT = 8080;

interface InitOptions extends KubernetesOptions {
  readonly file: readonly string[];
  readonly ignoreCompose: boolean;
  readonly yes: boolean;
  readonly without: readonly string[];
}

interface InitRequest extends DeploymentRequest {
  readonly options: InitOptions;
}

export async function run(
  { output }: CommandContext,
  operands: readonly string[],
  options: InitOptions,
): Promise<ExitCode> {
  const folder = process.cwd();
  const [present] = configsIn(folder);
  if (present !== undefined && !options.force) {
    const hint = 'test it with ordeal validate, or overwrite it with --force';
    throw new UsageError({ message: `${present} already exists`, hint });
  }
  const canAsk = !options.yes && process.stdin.isTTY && process.stderr.isTTY;
  const request: InitRequest = {
    ...{ folder, output, ask: canAsk ? ask : null },
    // In Helm, `-f` names a values file.
    options:
      options.chart === null ? options : { ...options, file: [], values: helmValues(options) },
    askPort: canAsk ? askPort : async () => PORT_DEFAULT,
  };
  const names = namedFiles(operands, request.options.file);
  const requested = requestedSource(folder, names, request.options);
  const local = requested === null ? await draftLocal(names, request) : null;
  const source = requested ?? (local === null ? foundSource(folder, options) : null);
  if (source !== null) {
    refuseOtherConfig(present, 'ordeal.yaml');
    refuseComposeFlags(options);
  }
  const draft = source === null ? local?.draft : await draftDeployment(source, request);
  if (draft === 'interrupted') return exitCodes.interrupted;
  if (draft === undefined) {
    throw new UsageError({
      message: 'found nothing to test in this directory',
      hint: 'name your Compose file or Kubernetes manifests, as in ordeal init FILE, or a Helm chart with --chart, or run init beside your Dockerfile, compiled program or package.json; for another program, see docs/clusters/describe.md; for a demo, try ordeal run raft-kv',
    });
  }
  const { name, text, system, seen, choices, notes = [] } = draft;
  refuseOtherConfig(present, name);
  writeFileSync(join(folder, name), text);
  const { systems } = await registryFor([system], join(folder, name));
  const loaded = systems.get(system);
  assert(loaded !== undefined, 'the draft defines its system');
  const steps = nextSteps(draft, loaded);
  output.result([
    [`Found ${seen}; wrote ${name}.`],
    [],
    ...(local?.notes ?? []).flatMap(noteLines),
    ...(choices === undefined ? [] : choiceLines(choices, name)),
    ...notes.flatMap(noteLines),
    ...steps.map((step, place) => [place === 0 ? span('heading', 'Next') : '    ', '  ', ...step]),
  ]);
  return exitCodes.valid;
}

/** For a Compose file, a Dockerfile or a program. The notes name what was passed over. */
async function draftLocal(
  names: readonly string[],
  { folder, options, ask, askPort }: InitRequest,
): Promise<{ readonly draft: ConfigDraft; readonly notes: readonly string[] } | null> {
  const { ignoreCompose, without } = options;
  if (ignoreCompose && names.length > 0) {
    throw new UsageError({
      message: '--ignore-compose cannot be combined with a Compose file',
      hint: 'remove the flag or the file',
    });
  }
  const { files, notes } = ignoreCompose
    ? { files: null, notes: [] }
    : await chooseCompose(folder, { names, shell: process.env, ask });
  const draft = await draftConfig(folder, askPort, without, files);
  return draft && { draft, notes };
}

function helmValues({ file, values }: InitOptions): readonly string[] {
  if (file.length === 0 || values.length === 0) return [...file, ...values];
  throw new UsageError({
    message: 'values files are given with both -f and --values, so their order is unclear',
    hint: 'put --values before each file',
  });
}

function refuseOtherConfig(present: string | undefined, name: string): void {
  if (present === undefined || present === name) return;
  const hint = `move or delete ${present} first: a directory can have only one config file`;
  throw new UsageError({ message: `cannot write ${name}: ${present} already exists`, hint });
}

function refuseComposeFlags({ without }: InitOptions): void {
  if (without.length === 0) return;
  throw new UsageError({
    message: '--without applies only to Compose services',
    hint: 'remove the flag, and leave those objects out of the deployment',
  });
}

/** A list with commas works too, as in `ordeal run compose.yaml,test.yaml`. */
function namedFiles(operands: readonly string[], flagged: readonly string[]): readonly string[] {
  if (operands.length > 0 && flagged.length > 0) {
    throw new UsageError({
      message:
        'Compose files are given both as arguments and with --file, so their order is unclear',
      hint: 'put -f before each file, or before none',
    });
  }
  return [...operands, ...flagged].flatMap((list) => list.split(/(?<=\.ya?ml),/i));
}

function noteLines(note: string): readonly Line[] {
  return [[span('heading', 'Note'), '  ', note], []];
}

function choiceLines(choices: readonly string[], file: string): readonly Line[] {
  const remedy = `To change this, edit nodes (faults) and clientServices (requests) in ${file}.`;
  return [...choices.map((choice) => [`  ${choice}`]), [], [remedy], []];
}

async function askPort(program: string): Promise<number> {
  const answer = await ask([`Which port does ${program} listen on? (${PORT_DEFAULT}) `]);
  return Number(answer) || PORT_DEFAULT;
}

async function ask(lines: readonly string[]): Promise<string> {
  const asking = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return await asking.question(lines.map(sanitize).join('\n'));
  } finally {
    asking.close();
  }
}
