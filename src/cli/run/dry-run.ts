// `ordeal run --dry-run`: lists the targets and commands of a run, and changes nothing.

import { UsageError } from '../../base/errors.ts';
import { createRandom, randomSeed } from '../../base/random.ts';
import { checkCapabilities, needsOf } from '../../faults/capabilities.ts';
import { makePlan } from '../../faults/plan/make-plan.ts';
import { nemesisNameOf } from '../../faults/plan/opening.ts';
import { sampledNeeds } from '../../faults/possible.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { span } from '../../report/line.ts';
import { backendOf } from '../../runtime/attach/runtime.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import { planRun } from '../../spec/plan-run.ts';
import { nodeNames } from '../../system/node-names.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { Output } from '../output.ts';

export async function dryRun(output: Output, chosen: Chosen, json: boolean): Promise<ExitCode> {
  const { request, system } = chosen;
  const kind = nodeKindOf(system, chosen);
  const { runtime: wanted = 'auto' } = request;
  const isDeployed = kind.kind === 'server' && kind.attachment?.kind === 'deployment';
  if (wanted !== 'attach' && !isDeployed) {
    throw new UsageError({
      message: `--dry-run: expected --runtime attach, got ${request.runtime}`,
      hint: 'it is for attached clusters and for kubernetes; other runtimes change only the nodes that they start',
    });
  }
  for (const text of system.notes ?? []) output.progress([span('dim', 'note  '), ` ${text}`]);
  const progress = (text: string): void => output.progress([text]);
  const { runtime } = await chooseRuntime(wanted, [kind], { progress, mayAttach: true });
  const { spec, nemeses } = await planRun(chosen, runtime, randomSeed());
  const nodes = nodeNames(spec);
  const plan = makePlan(spec, { nodes, nemeses, system, intensity: null });
  checkCapabilities(plan, await runtime.capabilities(kind), runtime.name);
  const names = [...new Set([...spec.nemesis, ...plan.map(nemesisNameOf)])];
  // The real run may have another seed, and so a fault that this plan lacks.
  const possible = nemeses.flatMap((nemesis) => sampledNeeds(nemesis, createRandom(0), nodes));
  const targets = await backendOf(kind).describe(nodes, needsOf(plan, possible));
  const hosts =
    kind.kind === 'server' && kind.attachment?.kind === 'hosts' ? kind.attachment.nodes : {};
  const commands = (system.faults ?? [])
    .filter(({ name }) => names.includes(name))
    .flatMap((fault) =>
      nodes.flatMap((node) =>
        Object.entries(
          fault.commands?.(node, hosts[node]?.host ?? '{host}') ?? {
            inject: 'a function of the config',
          },
        ).map(([step, line]) => `${fault.name} on ${node}, ${step}: ${line}`),
      ),
    );
  const exitCode = exitCodes.valid;
  if (json) output.json({ exitCode, dryRun: true, nemeses: names, targets, commands });
  else {
    const head = `dry run of ${system.name}: workload ${spec.workload}, nemeses ${names.join(', ') || 'none'}`;
    output.result([[head], ...[...targets, ...commands].map((line) => [`  ${line}`])]);
  }
  return exitCode;
}
