// What `ordeal observe SYSTEM` does: one run in peace and one for each kind of fault, and what the
// alerts made of them.

import { hostTimestamp } from '../../base/clock.ts';
import { CapabilityError, UsageError } from '../../base/errors.ts';
import { randomSeed } from '../../base/random.ts';
import { borne } from '../../faults/assumptions.ts';
import { mountsFiles, nemesesFor } from '../../faults/possible.ts';
import { systemNamed } from '../../registry/named.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryFor } from '../../registry/open.ts';
import { span } from '../../report/line.ts';
import { readMetrics } from '../../report/stored/node-lines.ts';
import { type Observed, observationLines } from '../../report/terminal/observation.ts';
import { firingsOf, parseRule, type Rule } from '../../run/metrics/alerts.ts';
import { detectionOf } from '../../run/metrics/detection.ts';
import { createRunDirectory } from '../../run/stored/stored-run.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { type Chosen, chooseParts } from '../../spec/choose-parts.ts';
import type { PlannedRun } from '../../spec/make-spec.ts';
import { planRun } from '../../spec/plan-run.ts';
import type { Alert, System } from '../../system/system.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { ObserveOptions } from '../options/observe.ts';
import { performRun } from '../run/perform.ts';
import { requestOf } from '../run/request.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';

/** Faults of each kind; with the peace between them they take twice as many intervals. */
const FAULTS = 3;

/** One run that is to be: in peace where `kind` is null. */
interface Experiment {
  readonly kind: string | null;
  readonly chosen: Chosen;
  readonly planned: PlannedRun;
}

export async function run(
  { output }: CommandContext,
  [systemName = '']: readonly string[],
  { rules: given, interval: intervalMs, ...asked }: ObserveOptions,
): Promise<ExitCode> {
  const registry = await registryFor([systemName], asked.config);
  const system = systemNamed(systemName, registry);
  const alerts = alertsOf(system, given);
  const rules = alerts.map(({ rule }) => parseRule(rule));
  const { runtime } = await chooseRuntime(asked.runtime, [nodeKindOf(system)], {
    progress: (text) => output.progress([span('dim', 'note  '), ` ${text}`]),
    continueInside,
  });
  const seed = asked.seed ?? randomSeed();
  const experiments: Experiment[] = [];
  const skew = (await runtime.capabilities(nodeKindOf(system)))['skew-clock-offset'];
  const defaults = nemesesFor(system)
    .filter((name) => !mountsFiles(name, system))
    .filter((name) => !(name === 'clock' && skew.available && skew.onRequestOnly));
  // All are planned first: what cannot be done is said before anything is started.
  for (const kind of [null, ...(asked.nemesis ?? borne(defaults, system, {}))]) {
    const chosen = chooseParts(
      {
        ...requestOf(systemName, asked),
        liveness: 'none',
        nemesis: kind === null ? [] : [kind],
        nemesisIntervalMs: kind === null ? undefined : intervalMs,
        timeLimitMs: (2 * FAULTS + 1) * intervalMs,
      },
      registry,
    );
    try {
      // Alerts need a baseline, so the first interval has no fault.
      const planned = await planRun(chosen, runtime, seed, intervalMs);
      experiments.push({ kind, chosen, planned });
    } catch (error) {
      // What the runtime cannot do is no fault of an alert.
      if (!(error instanceof CapabilityError) || asked.nemesis !== null) throw error;
      output.progress([span('dim', 'note  '), ` skipped: ${error.message}`]);
    }
  }
  const observed: Observed[] = [];
  const fed = new Set<Rule>();
  await interruptible(output, async (signal) => {
    for (const { kind, chosen, planned } of experiments) {
      const directory = createRunDirectory(asked.out, system.name, hostTimestamp(), seed);
      const { results } = await performRun(output, { chosen, planned, runtime, directory, signal });
      const { main = 0, heal = Number.POSITIVE_INFINITY } = results.phasesNs;
      // Before that nodes are not there yet, and afterwards they may be gone.
      const lines = readMetrics(directory).samples.filter(
        ({ time }) => time >= main && time < heal,
      );
      for (const rule of rules) if (lines.some(rule.reads)) fed.add(rule);
      const firings = rules.map((rule) => firingsOf(rule, lines));
      const alarms = firings.map((one) => one.length);
      const detections = firings.map((one) => detectionOf(results.faults, one, intervalMs));
      observed.push({ kind, alarms, detections, directory: shownPath(directory) });
    }
  });
  for (const { series } of rules.filter((rule) => !fed.has(rule))) {
    const text = ` no node reported the metric ${series}; see a run's metrics.jsonl for the available names`;
    output.progress([span('dim', 'note  '), text]);
  }
  if (asked.json) output.json({ exitCode: exitCodes.valid, alerts, observed });
  else output.result(observationLines(alerts, observed));
  return exitCodes.valid;
}

function alertsOf(system: System, rules: readonly string[] | null): readonly Alert[] {
  const alerts = rules?.map((rule) => ({ name: rule, rule })) ?? system.alerts ?? [];
  if (alerts.length > 0) return alerts;
  const hint = "define alerts with --rules, for example: --rules 'rate(commit) < 1 for 3s'";
  throw new UsageError({ message: `${system.name} has no alerts`, hint });
}
