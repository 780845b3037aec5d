// What `ordeal maelstrom` does: Maelstrom's words become those of `ordeal run`.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { expectedError } from '../../base/host/system-error.ts';
import { objectIn } from '../../base/json.ts';
import { packageRoot } from '../../base/package-root.ts';
import { hintFor } from '../../base/suggest.ts';
import { workloadsByName } from '../../clients/maelstrom.ts';
import { readJsonLines } from '../../history/json-lines.ts';
import { openRegistry, registryFor } from '../../registry/open.ts';
import { type Line, span } from '../../report/line.ts';
import type { RunOutcome } from '../../run/types.ts';
import type { RecordMessage } from '../../runtime/observation/message-trace.ts';
import { chooseParts } from '../../spec/choose-parts.ts';
import { type CommandContext, readOptions } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { storeRoot, writeStore } from '../maelstrom/store.ts';
import { type MaelstromOptions, maelstromActions } from '../options/maelstrom.ts';
import { selftestOptions } from '../options/selftest.ts';
import type { Output } from '../output.ts';
import { requestOfTest } from '../run/maelstrom-request.ts';
import { shownPath } from '../shown-path.ts';
import { runChosen } from './run.ts';
import { testFindings } from './selftest-findings.ts';
import { run as serve } from './serve.ts';

export async function run(
  context: CommandContext,
  [action = '', ...args]: readonly string[],
  options: MaelstromOptions,
): Promise<ExitCode> {
  if (action !== 'test' && args.length > 0) {
    throw new UsageError({
      message: `ordeal maelstrom ${action} takes no arguments, got '${args[0]}'`,
    });
  }
  switch (action) {
    case 'test':
      return await test(context, args, options);
    case 'demo':
      return await demo(context, options);
    case 'serve':
      return await serve(context, [], options);
    case 'doc':
      context.output.text(documentation(options.workload));
      return exitCodes.valid;
    default:
      throw new UsageError({
        message: `maelstrom: unknown action '${action}'`,
        hint: hintFor(action, maelstromActions),
      });
  }
}

async function test(
  { output }: CommandContext,
  args: readonly string[],
  options: MaelstromOptions,
): Promise<ExitCode> {
  const { json, testCount, seed } = options;
  if (json && testCount > 1) {
    const hint = 'omit --json, or run the command several times';
    throw new UsageError({
      message: '--json prints one result, but --test-count requests several',
      hint,
    });
  }
  if (options.seeds !== null) refuseSingleRunFlags(options);
  const request = requestOfTest(options, args);
  const registry = await registryFor([request.system], null);
  let exitCode: ExitCode = exitCodes.valid;
  for (let done = 0; done < testCount && exitCode === exitCodes.valid; done++) {
    const chosen = chooseParts(
      { ...request, seed: seed === null ? undefined : seed + done },
      registry,
    );
    const logger = messageLogger(output, options);
    const flags = { json, verbose: false, codeCoverage: options.codeCoverage };
    const result = await runChosen(output, chosen, flags, logger);
    if (result.outcome !== null) store(output, result.outcome, options);
    if (result.outcome !== null && !json) output.result(spreadingLines(result.outcome));
    if (result.outcome !== null && options.logStderr) printLogs(output, result.outcome);
    exitCode = result.exitCode;
  }
  return exitCode;
}

function refuseSingleRunFlags(options: MaelstromOptions): void {
  const flags = Object.entries({
    '--test-count': options.testCount > 1,
    '--log-stderr': options.logStderr,
    '--log-net-send': options.logNetSend,
    '--log-net-recv': options.logNetRecv,
  }).flatMap(([flag, isGiven]) => (isGiven ? flag : []));
  if (flags.length === 0) return;
  throw new UsageError({
    message: `--seeds cannot be combined with ${flags.join(', ')}`,
    hint: 'find a failing seed with --seeds, then run it with --seed',
  });
}

/** A store that cannot be written is reported, and changes no verdict. */
function store(output: Output, outcome: RunOutcome, options: MaelstromOptions): void {
  const note = (text: string): void => output.progress([span('unknown', 'note  '), ` ${text}`]);
  const root = storeRoot(options.out);
  try {
    const { folder, blockedLinks } = writeStore(root, options.workload ?? 'lin-kv', outcome);
    for (const link of blockedLinks) {
      note(`${shownPath(link)} is not a symbolic link, so it was left as it is`);
    }
    if (!options.json) output.result([[span('heading', 'Store'), `   ${shownPath(folder)}`]]);
  } catch (thrown) {
    const error = expectedError(thrown);
    if (error === null) throw thrown;
    note(`${shownPath(root)} was not updated: ${error.message}`);
  }
}

/** Prints messages for --log-net-send and --log-net-recv; undefined without these flags. */
function messageLogger(
  output: Output,
  { logNetSend, logNetRecv }: MaelstromOptions,
): RecordMessage | undefined {
  if (!logNetSend && !logNetRecv) return undefined;
  return ({ event, src, dest, body }) => {
    const isSent = event === 'sent';
    if (!(isSent ? logNetSend : logNetRecv && event === 'received')) return;
    const text = ` ${src} → ${dest} ${JSON.stringify(body)}`;
    output.progress([span('dim', isSent ? 'send  ' : 'recv  '), text]);
  };
}

/** How long a broadcast takes to reach all nodes; the challenges set limits for it. */
function spreadingLines({ results }: RunOutcome): readonly Line[] {
  const { statistics } = results.checkers['set-full'] ?? {};
  const { '0.5': median, '1': most } = objectIn(objectIn(statistics)['stable-latencies']);
  if (median === undefined) return [];
  return [[''], [`Propagation  median ${median} ms, max ${most} ms`]];
}

function printLogs(output: Output, { results, directory }: RunOutcome): void {
  for (const node of Object.keys(results.nodes)) {
    readJsonLines(join(directory, 'nodes', `${node}.log`), ({ event, text = event }) => {
      output.progress([span('dim', `${node}  `), String(text)]);
      return true;
    });
  }
}

/** The programs of examples/maelstrom, right and wrong. */
async function demo(
  context: CommandContext,
  { workload, json }: MaelstromOptions,
): Promise<ExitCode> {
  const config = join(packageRoot(), 'examples/maelstrom/ordeal.config.ts');
  const registry = await openRegistry({ config, suites: [] });
  const meant = workload === null ? undefined : workloadsByName[workload];
  const systems = [...registry.systems.values()].filter(
    ({ source, workloads: [first] }) =>
      source !== undefined && (meant === undefined || first === meant),
  );
  return await testFindings(context, registry, systems, {
    ...readOptions(selftestOptions, {}),
    json,
  });
}

/** The page about it, or what it says of one workload. */
function documentation(workload: string | null): string {
  const page = readFileSync(join(packageRoot(), 'docs/simulator/maelstrom.md'), 'utf8');
  if (workload === null) return page;
  const [, section = page] = page.split(`### \`${workload}\`\n`);
  return section.split(/\n##/)[0]?.trim() ?? page;
}
