// What `ordeal validate SYSTEM` does: one short run with each possible fault, and what it says of
// the definition.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { RECOVERY } from '../../../checkers/recovery.ts';
import { baseName } from '../../../checkers/result-names.ts';
import { kindNamed, OWN } from '../../../nemeses/index.ts';
import { hostTimestamp } from '../../base/clock.ts';
import { formatElapsed } from '../../base/duration.ts';
import {
  CapabilityError,
  HookError,
  InputError,
  messageOf,
  UsageError,
} from '../../base/errors.ts';
import { randomSeed } from '../../base/random.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { chancesOf, mountsFiles, type NemesisChance } from '../../faults/possible.ts';
import { errorWithRequest, isUnreached } from '../../history/expected-error.ts';
import { falseRefusals } from '../../history/false-refusals.ts';
import { readHistoryFile } from '../../history/jsonl.ts';
import type { History } from '../../history/types.ts';
import { deploymentFor, hasServers, isStockServer, nodeKindOf } from '../../registry/node-kind.ts';
import { registryOfSystem } from '../../registry/open.ts';
import { findingsOf } from '../../report/failure/account.ts';
import { evidenceText } from '../../report/faults.ts';
import { span } from '../../report/line.ts';
import { shownMap } from '../../report/overview/cluster.ts';
import { commandLine, configArguments } from '../../report/repeat-command.ts';
import { type Finding, validationLines } from '../../report/terminal/validation.ts';
import type { LinkAttempts } from '../../results/run.ts';
import { secretNotes } from '../../run/secrets/known-secrets.ts';
import { createRunDirectory, RunFile } from '../../run/stored/stored-run.ts';
import type { RunOutcome } from '../../run/types.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { ignoredSettings } from '../../runtime/deployment/check-settings.ts';
import { sharedVolumes } from '../../runtime/deployment/volumes.ts';
import { triedCapabilities } from '../../runtime/disk/capabilities.ts';
import type { Runtime } from '../../runtime/types.ts';
import { type Chosen, chooseParts } from '../../spec/choose-parts.ts';
import { planRun } from '../../spec/plan-run.ts';
import { hasCustomNemeses } from '../../system/application-nemeses.ts';
import { describeMap } from '../../system/cluster-map.ts';
import { checkerName } from '../../system/invariant.ts';
import { claimsToLead } from '../../system/roles.ts';
import type { System } from '../../system/system.ts';
import { describeTopology } from '../../system/topology.ts';
import { wasEndedByValidate } from '../../verdict/run-facts.ts';
import { validationFindings } from '../../verdict/validation.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { ValidateOptions } from '../options/validate.ts';
import { changeTrials } from '../run/change-trials.ts';
import { performRun } from '../run/perform.ts';
import { requestOf } from '../run/request.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';

/** How long each fault lasts, and the peace after it. */
const FAULT_MS = 1_000;
/** Workloads that read what was written, and not what came of it. */
const KEPT_AS_WRITTEN = ['register', 'set', 'append', 'eventual', 'total-queue'];
/** Before the first: in it every operation should succeed. */
const PEACE_MS = 4_000;
/** Enough for every operation to come up, and few enough to read. */
const RATE = 30;

export async function run(
  { output }: CommandContext,
  [named]: readonly string[],
  asked: ValidateOptions,
): Promise<ExitCode> {
  const { systemName, registry } = await registryOfSystem(named, asked.config);
  const request = requestOf(systemName, asked);
  const requested = chooseParts(request, registry);
  const { system } = requested;
  const kind = nodeKindOf(system, requested);
  const { runtime } = await chooseRuntime(asked.runtime, [kind], {
    progress: (text) => output.progress([span('dim', 'note  '), ` ${text}`]),
    continueInside,
  });
  if (runtime.name === 'sim' && !hasServers(system)) {
    const hint = 'use ordeal run to check its guarantees';
    throw new UsageError({
      message: `${system.name} runs in simulation: there is no setup to validate`,
      hint,
    });
  }
  const subject = { request, registry, system, kind };
  try {
    return await validate(output, subject, runtime, asked);
  } catch (error) {
    // Only a running pod shows whether its kernel can shape traffic.
    if (runtime.name !== 'kubernetes' || !(error instanceof CapabilityError)) throw error;
    const text = `${error.message}; trying again without traffic shaping`;
    output.progress([span('dim', 'note  '), ` ${text}`]);
    return validate(output, subject, withoutShaping(runtime, error), asked);
  }
}

function withoutShaping(runtime: Runtime, { message: reason, hint }: CapabilityError): Runtime {
  const lack = { available: false, reason, remedy: hint ?? 'use other nemeses' } as const;
  return {
    ...runtime,
    capabilities: async (kind) => ({
      ...(await runtime.capabilities(kind)),
      ...{ 'delay-messages': lack, 'reorder-messages': lack },
      ...{ 'duplicate-messages': lack, 'limit-bandwidth': lack },
    }),
  };
}

interface Subject extends Pick<Chosen, 'registry' | 'system'> {
  readonly request: ReturnType<typeof requestOf>;
  readonly kind: ReturnType<typeof nodeKindOf>;
}

async function validate(
  output: CommandContext['output'],
  { request, registry, system, kind }: Subject,
  runtime: Runtime,
  asked: ValidateOptions,
): Promise<ExitCode> {
  const capabilities = await triedCapabilities(runtime, kind);
  const chances = chancesOf(system, capabilities);
  const trials = changeTrials(system);
  const possible = chances.flatMap(({ name, obstacle }) =>
    obstacle === null && !trials.has(name) ? [name] : [],
  );
  // Storage faults come last: a server that they crash would hide the evidence of other faults.
  possible.sort((a, b) => Number(mountsFiles(a, system)) - Number(mountsFiles(b, system)));
  const chosen = chooseParts(
    {
      ...request,
      nemesis: possible,
      nemesisIntervalMs: FAULT_MS,
      timeLimitMs: PEACE_MS + (2 * possible.length + 1) * FAULT_MS,
      rate: RATE,
      liveness: 'none',
      watchClients: true,
    },
    registry,
  );
  const violations: Finding[] = [];
  const perform = async (parts: Chosen, signal: AbortSignal): Promise<RunOutcome> => {
    const planned = await planRun(parts, runtime, randomSeed(), PEACE_MS + FAULT_MS);
    const directory = createRunDirectory(
      asked.out,
      system.name,
      hostTimestamp(),
      planned.spec.seed,
    );
    const execution = { chosen: parts, planned, runtime, directory, signal };
    const ended = await performRun(output, execution, { awaitsOperations: () => parts === chosen });
    violations.push(...violationFindings(ended, asked.config));
    return ended;
  };
  const changes = new Map<string, Finding>();
  const outcome = await interruptible(output, async (signal) => {
    const first = await perform(chosen, signal);
    for (const chance of chances) {
      const trial = trials.get(chance.name);
      if (trial === undefined || chance.obstacle !== null || signal.aborted) continue;
      if (rehearsalFindings(first).length > 0) break;
      output.progress([span('dim', 'note  '), ` trying the fault ${chance.name} on a new cluster`]);
      const parts = chooseParts({ ...request, ...trial, rate: RATE, liveness: 'none' }, registry);
      const finding = await trialFinding(chance, perform(parts, signal), violations.length > 0);
      changes.set(chance.name, finding);
    }
    return first;
  });
  const history = await readHistoryFile(join(outcome.directory, RunFile.history));
  const unrehearsed = rehearsalFindings(outcome);
  const tried = (): Finding[] => [
    ...operationFindings(chosen, history),
    ...chances.map(
      (chance) =>
        changes.get(chance.name) ??
        faultFinding(chance, outcome.results.faults, httpTargets(outcome, system)),
    ),
    ...limitFindings(outcome),
    ...wrongFindings(chosen, history, outcome),
    ...leaderFindings(system, outcome),
    ...clusterFindings(outcome),
    ...topologyFindings(system, outcome),
  ];
  const failed = (): Finding[] =>
    wasEndedByValidate(outcome.results)
      ? [
          ...operationFindings(chosen, history, true),
          ...unrehearsed,
          ...wrongFindings(chosen, history, outcome),
        ]
      : unrehearsed;
  const findings = [
    ...startFindings(outcome, system),
    ...secretNotes(outcome.spec, chosen).map(
      (text): Finding => ({ state: 'left out', what: 'secrets', text }),
    ),
    ...deploymentFindings(system, outcome),
    ...(unrehearsed.length > 0 ? failed() : tried()),
    ...violations,
  ];
  const exitCode = findings.some(({ state }) => state === 'wrong')
    ? exitCodes.invalid
    : exitCodes.valid;
  if (asked.json) output.json({ exitCode, findings, directory: outcome.directory });
  else {
    const rows = foldRefusals(findings, [...requestedNemeses(system), ...trials.keys()]);
    output.result([...validationLines(rows), [], [`Files: ${shownPath(outcome.directory)}`]]);
  }
  return exitCode;
}

function requestedNemeses(system: System): readonly string[] {
  const listed = hasCustomNemeses(system) ? (system.usualNemeses ?? []) : [];
  return [...listed, ...(system.faults ?? []).map(({ name }) => name)];
}

/** Replaces the rows of the unavailable faults that the config does not request with one row. */
export function foldRefusals(
  findings: readonly Finding[],
  requested: readonly string[],
): readonly Finding[] {
  const folded = findings.filter(
    ({ nemesis }) => nemesis !== undefined && !requested.includes(nemesis),
  );
  const names = folded.map(({ nemesis }) => nemesis).join(', ');
  const text = `not available here: ${names} (ordeal run --nemesis NAME says why)`;
  return findings.flatMap((finding): Finding | [] => {
    if (finding === folded[0]) return { state: 'left out', what: 'other faults', text };
    return folded.includes(finding) ? [] : finding;
  });
}

function startFindings({ spec, results, directory }: RunOutcome, system: System): Finding[] {
  const nodes = Object.keys(results.nodes);
  const took = formatElapsed(results.durationsMs.start ?? 0);
  const silent = nodes.filter((node) => {
    const path = join(directory, 'nodes', `${node}.log`);
    return !existsSync(path) || statSync(path).size === 0;
  });
  const logs: Finding =
    silent.length === nodes.length
      ? {
          state: 'left out',
          what: 'logs',
          text: 'no node produced any log output',
          hint: 'configure the nodes to log to stdout',
        }
      : {
          state: 'works',
          what: 'logs',
          text: `${nodes.length - silent.length} of ${count(nodes.length, 'node')} produced log output`,
        };
  const notes = (system.notes ?? []).map(
    (text): Finding => ({ state: 'left out', what: 'definition', text }),
  );
  const text = `${count(nodes.length, 'node')} ready on ${spec.runtime} after ${took}`;
  return [...notes, { state: 'works', what: 'start', text }, logs];
}

function rehearsalFindings({ results }: RunOutcome): Finding[] {
  return validationFindings(results, 'rehearsal');
}

function deploymentFindings(system: System, { spec }: RunOutcome): Finding[] {
  const deployment = deploymentFor(system, spec);
  if (deployment === null) return [];
  // The services of an application may share files on purpose.
  const ownsData = (node: string): boolean =>
    system.recovery?.isApplication !== true || isStockServer(system, node);
  const shared = [...sharedVolumes(deployment)]
    .filter(([, sharing]) => sharing.filter(ownsData).length > 1)
    .map(
      ([volume, sharing]): Finding => ({
        ...{ state: 'wrong', what: 'data' },
        text: `${sharing.join(', ')} write to the same volume ${volume}`,
        hint: 'give each node a separate volume',
      }),
    );
  const ignored = ignoredSettings(deployment).map(
    (text): Finding => ({ state: 'left out', what: 'definition', text }),
  );
  return [...ignored, ...shared];
}

function operationFindings({ workload }: Chosen, history: History, endedEarly = false): Finding[] {
  return Object.entries(workload.operations).flatMap(([f, { optional }]): Finding[] => {
    const of = (type: string) => history.filter((op) => op.f === f && op.type === type);
    const [invoked, ok, fail, info] = [of('invoke'), of('ok'), of('fail'), of('info')];
    if (invoked.length === 0 && optional === true) return [];
    const what = `${workload.name}.${f}`;
    if (invoked.length === 0 && endedEarly)
      return [{ state: 'left out', what, text: 'the run ended before this operation was invoked' }];
    const counts = `${ok.length} ok, ${fail.length} failed, ${info.length} indeterminate`;
    if (ok.length > 0) return [{ state: 'works', what, text: counts }];
    if (optional === true && fail.some(({ error }) => error?.code === 'not-offered')) {
      return [
        { state: 'left out', what, text: 'the client does not have this optional operation' },
      ];
    }
    // The first error may come from a server that is still starting.
    const errors = history.filter((op) => op.f === f && op.error !== undefined);
    const shown = errors.findLast((op) => !isUnreached(op)) ?? errors[0];
    const hint = shown
      ? `${shown.error?.code}: ${errorWithRequest(shown)}`
      : 'the operation was never invoked';
    return [{ state: 'wrong', what, text: `never succeeded: ${counts}`, hint }];
  });
}

/** The links that carried HTTP, without those of helper services, which faults do not target. */
function httpTargets({ results }: RunOutcome, { stubs = [] }: System): readonly LinkAttempts[] {
  const targets = [...Object.keys(results.nodes), ...stubs];
  return (results.attempts?.links ?? []).filter(
    ({ from, to }) => targets.includes(from) && targets.includes(to),
  );
}

export function faultFinding(
  { name, obstacle }: NemesisChance,
  faults: readonly FaultRecord[],
  httpLinks: readonly LinkAttempts[] = [],
): Finding {
  const what = `fault ${name}`;
  if (obstacle !== null)
    return { state: 'refused', what, nemesis: name, text: obstacle.reason, hint: obstacle.remedy };
  const { evidence } = faults.find((fault) => nemesisNameOf(fault) === name) ?? {};
  if (evidence === undefined) return { state: 'wrong', what, text: 'the fault was not injected' };
  if (evidence.missed && kindNamed(name)?.needsHttpCalls && httpLinks.length === 0) {
    return { state: 'left out', what, text: 'no plain HTTP request between nodes was observed' };
  }
  if (evidence.missed) {
    const hint = `the fault had no target at that time; try ordeal run --nemesis ${name}`;
    return { state: 'left out', what, text: evidenceText(evidence), hint };
  }
  return { state: evidence.effective ? 'works' : 'wrong', what, text: evidenceText(evidence) };
}

/** A missing image of a later version must not hide earlier findings, nor any error a violation. */
async function trialFinding(
  chance: NemesisChance,
  trial: Promise<RunOutcome>,
  hasViolation: boolean,
): Promise<Finding> {
  try {
    const { results, directory } = await trial;
    const finding = faultFinding(chance, results.faults);
    return finding.state === 'wrong'
      ? { ...finding, hint: `see ${shownPath(directory)}` }
      : finding;
  } catch (error) {
    if (error instanceof HookError && !hasViolation) throw error;
    if (!(error instanceof InputError || hasViolation)) throw error;
    const [text, hint] = [messageOf(error), error instanceof InputError && error.hint];
    return { state: 'wrong', what: `fault ${chance.name}`, text, ...(hint && { hint }) };
  }
}

export function limitFindings({ results }: RunOutcome): Finding[] {
  return validationFindings(results, 'limits');
}

/** All custom nemeses share one kind, and differ by name. */
function nemesisNameOf({ kind, resolved }: FaultRecord): unknown {
  return kind === OWN ? resolved['name'] : kind;
}

function wrongFindings({ workload }: Chosen, history: History, { results }: RunOutcome): Finding[] {
  const isRead = (f: string): boolean => workload.operations[f]?.idempotent === true;
  const told = KEPT_AS_WRITTEN.includes(workload.name) ? falseRefusals(history, isRead) : [];
  const refusals = told.map(({ f, key, value }): Finding => {
    const text = `reported ${f} ${key ?? ''} ${JSON.stringify(value)} as failed, but the value was read`;
    return {
      state: 'wrong',
      what: 'client',
      text,
      hint: 'return fail() only if the operation definitely had no effect',
    };
  });
  return [...refusals, ...validationFindings(results, 'mistakes')];
}

/** Each failed recovery, and the first anomaly of every other checker that found a violation. */
function violationFindings({ results, directory }: RunOutcome, config: string | null): Finding[] {
  const command = commandLine(['explain', shownPath(directory), ...configArguments(config)]);
  const hint = `a bug in the system or a mistake in its client; see ${command}`;
  const shown = new Set<string>();
  return findingsOf(results).flatMap(({ checker, anomaly: { summary } }): Finding[] => {
    if (baseName(checker) === RECOVERY)
      return [{ state: 'wrong', what: RECOVERY, text: summary, hint }];
    if (shown.has(checker)) return [];
    shown.add(checker);
    return [
      { state: 'wrong', what: 'violation', text: `${checkerName(checker)}: ${summary}`, hint },
    ];
  });
}

/** The map of the cluster, and each declared group that the run contradicts. */
export function clusterFindings({ results }: RunOutcome): Finding[] {
  const map = shownMap(results);
  if (map === null) return [];
  const finding = { what: 'cluster', text: describeMap(map) };
  // Without groups, this reason is about `topology`, which has its own row.
  const contradictions = map.isDeclared ? validationFindings(results, 'cluster') : [];
  return [{ ...finding, state: contradictions.length > 0 ? 'wrong' : 'works' }, ...contradictions];
}

export function topologyFindings(
  { recovery }: System,
  { results: { topology } }: RunOutcome,
): Finding[] {
  if (topology === undefined) return [];
  const { kind, source, unreplicated } = topology;
  const finding = { what: 'topology', text: describeTopology(topology) };
  const stated = recovery?.topology ?? kind;
  if (stated !== kind)
    return [{ ...finding, state: 'wrong', hint: `the config states topology: ${stated}` }];
  if (kind === 'unknown' || (kind === 'leaderless' && source !== 'config')) {
    const hint = 'report each role, and any shard, with status, or set topology: leaderless';
    return [{ ...finding, state: 'left out', hint }];
  }
  const hint = unreplicated && `no replica can take over from ${sentenceList(unreplicated)}`;
  return [{ ...finding, state: 'works', ...(hint && { hint }) }];
}

export function leaderFindings({ roles, recovery }: System, { results }: RunOutcome): Finding[] {
  if (recovery?.topology === 'leaderless') return [];
  const statuses = Object.entries(results.nodes).flatMap(([node, status]) =>
    status ? [{ node, role: String(status['role']), leader: status['leader'] }] : [],
  );
  const hasLeader = statuses.some(
    (status) =>
      claimsToLead(status, status.node) ||
      status.role.toLowerCase() === recovery?.leaderRole?.toLowerCase() ||
      Object.hasOwn(results.nodes, String(status.leader)),
  );
  // The run counts failovers only if it saw a leader at some time.
  if (hasLeader || results.failovers !== undefined) return [];
  // A node that reports no role has the role `node`.
  const reported = [...new Set(statuses.map(({ role }) => role))].filter((role) => role !== 'node');
  const expectsLeader = roles.length > 0 || recovery?.leaderRole !== undefined;
  if (!expectsLeader && reported.length === 0) return [];
  const remedy = `; if one of the reported roles (${reported.join(', ')}) leads, set leaderRole to it`;
  return [
    {
      state: expectsLeader ? 'wrong' : 'left out',
      what: 'status',
      text: 'no node reported a leader',
      hint: `faults cannot target the leader${reported.length > 0 ? remedy : ''}`,
    },
  ];
}
