// Checks the `maintenance` commands of a definition, and turns them into those of a system.

import type { InputError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import { portOf } from '../clients/hooks/http-status.ts';
import { maintenanceHook } from '../clients/hooks/maintenance.ts';
import type { NodeId } from '../node/types.ts';
import type { Maintenance } from '../system/maintenance.ts';
import { usualNodes } from '../system/node-names.ts';
import { podsBehindService } from './attach/deployed-nodes.ts';
import { NAME, NAME_HINT, problemsOf } from './changes/check-changes.ts';
import type { MaintenanceDefinition } from './definition.ts';
import { callHook } from './guards/call-hook.ts';
import type { OwnSystem } from './own.ts';
import type { FoundFile } from './place-in.ts';

/** `word` leads to the position within one command. */
export type Problem = (word: string, text: string, hint: string) => InputError;

/** The fields that `afterStart` and `afterOutage` share with a maintenance command. */
type Command = Omit<MaintenanceDefinition, 'name' | 'run'> & { readonly run?: unknown };

export function maintenanceOf(
  own: OwnSystem,
  commands: readonly MaintenanceDefinition[] = own.definition.maintenance ?? [],
): readonly Maintenance[] {
  return commands.map((command) => {
    const { name, workloads } = command;
    const nodes = nodesOf(own, command) ?? podsBehindService(own.definition);
    const hook = maintenanceHook(command);
    return {
      name,
      ...(nodes && { nodes }),
      ...(workloads && { workloads }),
      async run(access, signal) {
        const path = ['maintenance', name, 'run'];
        await callHook(own, { path, access, signal }, (links) => hook(links, signal));
      },
    };
  });
}

export function nodesOf(
  { instances }: OwnSystem,
  { services }: Command,
): readonly NodeId[] | undefined {
  return services?.flatMap((service) => instances?.get(service) ?? []);
}

/** The definition must match its schema. Throws an `InputError` that names the line. */
export function checkMaintenance(file: FoundFile, own: OwnSystem): void {
  const inSystem = problemsOf(file, own.definition.name);
  const seen = new Set<string>();
  // Each command is searched for after the previous one, which may contain the same words.
  const path = ['maintenance'];
  for (const command of own.definition.maintenance ?? []) {
    const { name, run, post } = command;
    path.push('name', name);
    if (!NAME.test(name)) throw inSystem(path, `'${name}' is not a valid name`, NAME_HINT);
    if (seen.has(name)) {
      throw inSystem(path, `two commands are named '${name}'`, 'give each command a unique name');
    }
    seen.add(name);
    if ((run === undefined) === (post === undefined)) {
      throw inSystem(path, `${name}: expected either run or post`, 'set exactly one of the two');
    }
    const problem: Problem = (word, text, hint) =>
      inSystem([...path, word], `${name}: ${text}`, hint);
    checkCommand(own, command, problem);
  }
}

export function checkCommand(own: OwnSystem, command: Command, problem: Problem): void {
  const { run } = command;
  if (typeof run !== 'function' && own.implementation.kind !== 'server') {
    const field = run === undefined ? 'post' : 'run';
    throw problem(
      field,
      'commands and HTTP requests apply only to servers',
      'set run to a function',
    );
  }
  checkScope(own, command, problem);
  checkRequest(own, command, problem);
}

function checkScope(
  { instances, definition }: OwnSystem,
  { services = [], workloads = [] }: Command,
  problem: Problem,
): void {
  for (const service of services) {
    if (instances === undefined)
      throw problem('services', 'services applies only to Compose', 'remove it');
    if (instances.has(service)) continue;
    throw problem(
      'services',
      `${service} is not one of the nodes`,
      hintFor(service, [...instances.keys()]),
    );
  }
  const supported = definition.workloads ?? [];
  const unknown = workloads.find((workload) => !supported.includes(workload));
  if (unknown === undefined) return;
  throw problem(
    'workloads',
    `the system has no workload '${unknown}'`,
    hintFor(unknown, supported),
  );
}

function checkRequest(own: OwnSystem, command: Command, problem: Problem): void {
  const { post, port } = command;
  if (post === undefined) {
    if (port !== undefined) throw problem('port', 'port applies only to post', 'remove it');
    return;
  }
  if (!post.startsWith('/'))
    throw problem('post', `expected a path, got "${post}"`, 'start it with a slash');
  const all = usualNodes(own.nodes);
  for (const node of nodesOf(own, command) ?? all) {
    const { ports } = own.shapeOf(node, all);
    if (ports.length === 0) {
      throw problem(
        'post',
        `${node} declares no port`,
        "declare one, or list the command's services",
      );
    }
    if (port === undefined || ports.includes(portOf(port))) continue;
    throw problem('port', `${node} has no port ${port}`, hintFor(portOf(port), ports));
  }
}
