// Checks `afterStart` and `afterOutage`, and turns them into the hooks of a system.

import { assert, HookError } from '../base/errors.ts';
import { maintenanceHook } from '../clients/hooks/maintenance.ts';
import type { NodeId } from '../node/types.ts';
import type { Lifecycle, OutageStep, StartHook } from '../system/lifecycle.ts';
import type { NodeAccess, NodeOperation } from '../system/node-access.ts';
import type { LocatedValue } from '../yaml/located-value.ts';
import { podsBehindService } from './attach/deployed-nodes.ts';
import { problemsOf } from './changes/check-changes.ts';
import type {
  AfterOutageDefinition,
  AfterStartDefinition,
  LifecycleDefinition,
  OutageHook,
  OutageLinks,
} from './definition.ts';
import { callHook } from './guards/call-hook.ts';
import { checkCommand, nodesOf, type Problem } from './maintenance.ts';
import type { OwnSystem } from './own.ts';

export function readLifecycle(system: LocatedValue): LifecycleDefinition {
  const { afterStart, afterOutage } = system.value as LifecycleDefinition;
  return { ...(afterStart && { afterStart }), ...(afterOutage && { afterOutage }) };
}

/** The definition must match its schema. Throws an `InputError` that names the line. */
export function lifecycleOf(own: OwnSystem): Lifecycle {
  const { afterStart: start, afterOutage: outage } = own.definition;
  return {
    ...(start && {
      afterStart: startHookOf(own, typeof start === 'function' ? { run: start } : start),
    }),
    ...(outage && {
      afterOutage: outageStepOf(own, typeof outage === 'function' ? { run: outage } : outage),
    }),
  };
}

function check(own: OwnSystem, field: keyof Lifecycle, step: AfterOutageDefinition): void {
  const inSystem = problemsOf(own.file, own.definition.name);
  const problem: Problem = (word, text, hint) => inSystem([field, word], text, hint);
  if ('attach' in own.definition.node)
    throw inSystem([field], 'applies only to nodes that Ordeal starts', 'remove this field');
  if ([step.run, step.post, step.restart].filter(Boolean).length !== 1) {
    const forms = field === 'afterStart' ? 'run or post' : 'run, post or restart';
    throw inSystem([field], `expected either ${forms}`, 'set exactly one of them');
  }
  for (const word of ['rank', 'restart'] as const) {
    if (step[word] !== undefined && own.implementation.kind !== 'server')
      throw problem(word, `${word} applies only to servers`, 'use a function');
  }
  checkCommand(own, step, problem);
}

function startHookOf(own: OwnSystem, step: AfterStartDefinition): StartHook {
  const name = 'afterStart';
  check(own, name, step);
  const hook = maintenanceHook({ ...step, name });
  return {
    place: own.placeOfField(own.definition.name, name),
    nodes: nodesOf(own, step) ?? podsBehindService(own.definition),
    async isListening(access, timeoutMs) {
      const [port] = own.shapeOf(access.node, access.nodes, access.options).ports;
      return port === undefined || access.isListening(port, timeoutMs);
    },
    async run(access, signal) {
      await callHook(own, { path: [name], access, signal }, (links) => hook(links, signal));
    },
  };
}

function outageStepOf(own: OwnSystem, step: AfterOutageDefinition): OutageStep {
  const name = 'afterOutage';
  check(own, name, step);
  const { rank, restart, run, ...request } = step;
  const perform: OutageHook = (links, signal) => {
    if (restart !== undefined) return links.restart(links.home, restart);
    if (typeof run === 'function') return run(links, signal);
    return maintenanceHook({ ...request, name, ...(run && { run }) })(links, signal);
  };
  return {
    place: own.placeOfField(own.definition.name, name),
    nodes: nodesOf(own, step),
    async run(access, members, signal) {
      const node = rank === undefined ? access.node : await highest(rank, access, members, signal);
      await callHook(own, { path: [name], access: { ...access, node }, signal }, (links) =>
        perform({ ...links, members, ...operationsOf(own, access, signal) }, signal),
      );
    },
  };
}

function operationsOf(
  own: OwnSystem,
  { operate, nodes }: NodeAccess,
  signal: AbortSignal,
): Pick<OutageLinks, NodeOperation['type']> {
  assert(operate !== undefined, 'afterOutage can restart nodes');
  const perform = (operation: NodeOperation): Promise<string> => {
    const { type, node, changes } = operation;
    if (!nodes.includes(node)) throw new Error(`${type}: expected a node, got ${node}`);
    if (changes !== undefined && own.implementation.kind !== 'server')
      throw new HookError({ message: `${type}: only servers can start with changes` });
    if (changes !== undefined && 'kubernetes' in own.definition.node)
      throw new HookError({ message: `${type}: a pod cannot start with changes` });
    return operate(operation, signal);
  };
  return {
    stop: async (node) => void (await perform({ type: 'stop', node })),
    restart: async (node, changes) => void (await perform({ type: 'restart', node, changes })),
    runToExit: async (node, changes) => perform({ type: 'runToExit', node, changes }),
  };
}

/** Every member must answer, because a silent one may have the latest writes. */
async function highest(
  rank: string | readonly string[],
  access: NodeAccess,
  members: readonly NodeId[],
  signal: AbortSignal,
): Promise<NodeId> {
  const argv = typeof rank === 'string' ? ['sh', '-c', rank] : rank;
  const ranks = await Promise.all(
    members.map(async (node) => {
      const output = (await access.execute(argv, signal, node)).trim();
      const [, digits] = /(?:^|[\s:=])(-?\d+)$/.exec(output) ?? [];
      if (digits !== undefined) return { node, value: BigInt(digits) };
      throw new Error(`rank on ${node}: expected an integer, got ${JSON.stringify(output)}`);
    }),
  );
  return ranks.reduce((best, each) => (each.value > best.value ? each : best)).node;
}
