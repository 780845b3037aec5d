// Defines and checks `afterStart` and `afterOutage`, and turns them into the hooks of a system.

import { assert, HookError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { maintenanceHook } from '../clients/hooks/maintenance.ts';
import type { NodeId } from '../node/types.ts';
import type { StartOverride } from '../runtime/implementation.ts';
import type { Lifecycle, OutageStep, StartHook } from '../system/lifecycle.ts';
import type { NodeAccess, NodeOperation } from '../system/node-access.ts';
import type { LocatedValue } from '../yaml/located-value.ts';
import { callHook } from './call-hook.ts';
import { problemsOf } from './changes/check-changes.ts';
import type { HookLinks, MaintenanceDefinition, MaintenanceHook } from './definition.ts';
import { checkCommand, nodesOf, type Problem } from './maintenance.ts';
import type { OwnSystem } from './own.ts';

/** The steps that an operator performs. Each is repeated until it succeeds. */
export interface LifecycleDefinition {
  /** Runs on a node after each of its starts, for example to unseal it. */
  readonly afterStart?: MaintenanceHook | AfterStartDefinition;
  /** Runs if a group does not come back by itself after it has lost its quorum. */
  readonly afterOutage?: OutageHook | AfterOutageDefinition;
}

/** A step after each start of a node. It has either `run` or `post`. */
export type AfterStartDefinition = Omit<MaintenanceDefinition, 'name' | 'workloads'>;

/** A step on one member after an outage. It has one of `run`, `post` and `restart`. */
export interface AfterOutageDefinition extends Omit<AfterStartDefinition, 'run'> {
  /** A command that prints a number. The step runs on the member with the highest, or else the first. */
  readonly rank?: string | readonly string[];
  /** A shell command or a list of arguments to run in that member, or a function. */
  readonly run?: string | readonly string[] | OutageHook;
  /** Restarts that member with these changes. */
  readonly restart?: StartOverride;
}

/** Brings a group back after an outage. It throws to be called again. */
export type OutageHook = (cluster: OutageLinks, signal: AbortSignal) => unknown;

/** The access of `afterOutage` to the nodes. */
export interface OutageLinks extends HookLinks {
  /** The members of the group, limited to `services`. */
  readonly members: readonly NodeId[];
  /** Stops a node gracefully. It starts again when the step ends. */
  stop(node: NodeId): Promise<void>;
  /** Stops a node and starts it. The changes apply to this start only. */
  restart(node: NodeId, changes?: StartOverride): Promise<void>;
  /** Like `restart`, but waits until the node exits, and resolves to the end of its log. */
  runToExit(node: NodeId, changes: StartOverride): Promise<string>;
}

function schemasWith(functions: readonly JsonObject[]): JsonObject {
  const text = { type: 'string', minLength: 1 };
  const words = { type: 'array', items: { type: 'string' }, minItems: 1 };
  const object = (description: string, properties: JsonObject): JsonObject => ({
    type: 'object',
    description,
    additionalProperties: false,
    properties,
  });
  const step = (description: string, more: JsonObject = {}): JsonObject => {
    const schema = object(description, {
      run: { anyOf: [text, words, ...functions], description: 'a command that runs in the node' },
      post: { ...text, description: 'instead of run: the path of an HTTP POST request' },
      port: {
        anyOf: [{ type: 'integer', minimum: 1, maximum: 65_535 }, text],
        description: 'port number or name for post; default: the first port',
      },
      services: { ...words, description: 'the services that have this step' },
      ...more,
    });
    return functions.length === 0 ? schema : { anyOf: [...functions, schema] };
  };
  return {
    afterStart: step('a step after each start of a node, such as an unseal'),
    afterOutage: step("the operator's step after a lost quorum, such as a bootstrap", {
      rank: {
        anyOf: [text, words],
        description: 'a command that prints a number; the step runs on the member with the highest',
      },
      restart: object('instead of run: restarts the member with these changes', {
        args: { ...words, description: 'replaces its arguments, or its Compose command' },
        extraArgs: { ...words, description: 'follows its arguments' },
        env: {
          type: 'object',
          additionalProperties: { type: 'string' },
          description: 'further environment variables',
        },
      }),
    }),
  };
}

export const lifecycleSchemas: Readonly<Record<'yaml' | 'typescript', JsonObject>> = {
  yaml: schemasWith([]),
  typescript: schemasWith([{ callable: true }]),
};

export function readLifecycle(system: LocatedValue, _folder: string): LifecycleDefinition {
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
    nodes: nodesOf(own, step),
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
