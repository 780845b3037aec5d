// What is wrong with a config file, said before anything is started: one line with the place, and
// what would be right.

import { faultKinds } from '../../nemeses/index.ts';
import type { Workload } from '../../workloads/workload.ts';
import { parseByteSize } from '../base/byte-size.ts';
import { InputError, messageOf } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import type { ClientMaker } from './clients/client-maker.ts';
import type {
  NodeDefinition,
  NodePlace,
  ProcessDefinition,
  SystemDefinition,
} from './definition.ts';
import { type FoundFile, placeIn, placeOfField } from './place-in.ts';

const SYSTEM_FIELDS = [
  ...['name', 'summary', 'nodes', 'roles', 'node', 'status', 'ready', 'setup', 'progress'],
  ...['progressCore', 'moments', 'options', 'bugs', 'findings', 'invariants'],
  ...['metrics', 'alerts', 'clock'],
  ...['nemeses', 'usualNemeses', 'workloads', 'client', 'packages'],
];
const NEMESIS_FIELDS = ['name', 'summary', 'durationMs', 'draw', 'inject', 'heal', 'evidence'];
const INVARIANT_FIELDS = [
  'name',
  'promise',
  'source',
  'ofStates',
  'follow',
  'ofStatuses',
  'ofExits',
  'ofFiles',
  'duty',
];
const PROCESS_FIELDS = ['run', 'args', 'env', 'files', 'user', 'memory', 'stop'];
const NODE_FIELDS = [...PROCESS_FIELDS, 'ports', 'sidecars'];
const NAME = /^[a-z0-9][a-z0-9-]*$/;

/** Throws an `InputError` where `config` is not the default export of a config file. */
export function checkConfig(
  file: FoundFile,
  config: unknown,
  workloads: ReadonlyMap<string, Workload>,
): readonly SystemDefinition[] {
  const { systems } = (isObject(config) ? config : {}) as { readonly systems?: unknown };
  if (!Array.isArray(systems)) {
    const hint = 'end it with: export default defineConfig({ systems: [ … ] })';
    throw problem(file, 'export default', 'the file exports no systems', hint);
  }
  checkFields(file, 'the config', config as object, ['systems', 'workloads']);
  const names = new Set<string>();
  for (const system of systems) {
    checkSystem(file, system, workloads);
    if (names.has(system.name)) {
      const hint = 'give each a name of its own';
      throw problem(file, system.name, `two systems are named '${system.name}'`, hint);
    }
    names.add(system.name);
  }
  return systems as readonly SystemDefinition[];
}

/** The workloads that a config adds, by name. */
export function workloadsIn(file: FoundFile, config: unknown): ReadonlyMap<string, Workload> {
  const { workloads = [] } = (isObject(config) ? config : {}) as { readonly workloads?: unknown };
  const isRight = (workload: unknown): workload is Workload =>
    isObject(workload) && 'create' in workload && 'operations' in workload && 'name' in workload;
  if (!Array.isArray(workloads) || !workloads.every(isRight)) {
    const hint = 'make each with defineWorkload({ name, summary, operations, create })';
    throw problem(file, 'workloads', 'what the config lists is no workload', hint);
  }
  return new Map(workloads.map((workload) => [workload.name, workload]));
}

function checkSystem(
  file: FoundFile,
  system: unknown,
  workloads: ReadonlyMap<string, Workload>,
): void {
  if (!isObject(system)) {
    throw problem(file, 'systems', 'a system is no object', 'make it with defineSystem({ … })');
  }
  const { name, node } = system as Partial<SystemDefinition>;
  if (typeof name !== 'string' || !NAME.test(name)) {
    const hint = 'take lower-case letters, digits and hyphens';
    throw problem(file, 'name', `'${String(name)}' is no name of a system`, hint);
  }
  checkFields(file, name, system, SYSTEM_FIELDS);
  if (typeof node !== 'function' && !isMade(node)) {
    const hint = "write it as node: ({ id }) => ({ run: image('…'), ports: { … } })";
    throw problem(file, 'node', `${name}: node is no function`, hint);
  }
  checkServed(file, system as SystemDefinition, workloads);
  checkInvariants(file, system as SystemDefinition);
  checkNemeses(file, system as SystemDefinition);
}

function checkInvariants(file: FoundFile, { name, invariants = [] }: SystemDefinition): void {
  for (const invariant of invariants) {
    checkFields(file, `an invariant of ${name}`, invariant, INVARIANT_FIELDS);
    if (typeof invariant.name !== 'string' || !NAME.test(invariant.name)) {
      const hint = 'take lower-case letters, digits and hyphens';
      throw problem(
        file,
        'invariants',
        `'${String(invariant.name)}' is no name of an invariant`,
        hint,
      );
    }
    if (
      typeof (
        invariant.ofStatuses ??
        invariant.ofStates ??
        invariant.ofExits ??
        invariant.ofFiles?.look ??
        invariant.duty?.undone
      ) !== 'function'
    ) {
      const hint = 'write it as ofStatuses: () => (statuses) => null';
      throw problem(file, invariant.name, `${invariant.name} looks at nothing`, hint);
    }
  }
}

function checkNemeses(file: FoundFile, { name, nemeses = [] }: SystemDefinition): void {
  for (const nemesis of nemeses) {
    checkFields(file, `a nemesis of ${name}`, nemesis, NEMESIS_FIELDS);
    if (typeof nemesis.name !== 'string' || !NAME.test(nemesis.name)) {
      const hint = 'take lower-case letters, digits and hyphens';
      throw problem(file, 'nemeses', `'${String(nemesis.name)}' is no name of a nemesis`, hint);
    }
    if (faultKinds.some((kind) => kind.name === nemesis.name)) {
      const hint = 'give it another name';
      throw problem(file, nemesis.name, `the nemesis ${nemesis.name} comes with Ordeal`, hint);
    }
    if (typeof nemesis.inject !== 'function') {
      const hint = 'write it as inject: async (node) => { … }';
      throw problem(file, 'inject', `${nemesis.name}: inject is no function`, hint);
    }
  }
}

/** Without workloads and client it is tested for whether it recovers: that takes neither. */
function checkServed(
  file: FoundFile,
  { name, workloads: served, client }: SystemDefinition,
  workloads: ReadonlyMap<string, Workload>,
): void {
  if (served === undefined && client === undefined) return;
  if (!Array.isArray(served) || served.length === 0) {
    const hint = `name at least one: ${[...workloads.keys()].join(', ')}`;
    throw problem(file, 'workloads', `${name} serves no workload`, hint);
  }
  for (const workload of served) {
    if (workloads.has(workload)) continue;
    const hint = hintFor(String(workload), [...workloads.keys()]);
    throw problem(file, String(workload), `${name}: unknown workload '${workload}'`, hint);
  }
  if (typeof client !== 'function') {
    const hint =
      'write it as client: ({ url }) => ({ … }); a system without workloads needs none, and is tested for recovery';
    throw problem(file, 'client', `${name}: client is no function`, hint);
  }
  for (const workload of served) {
    const wrong = (client as ClientMaker).check?.(workloads.get(workload) as Workload) ?? null;
    if (wrong !== null) {
      throw problem(file, wrong.field, `the client of ${name}: ${wrong.message}`, wrong.hint);
    }
  }
}

function isMade(node: unknown): boolean {
  return (
    isObject(node) &&
    ('speaks' in node ||
      'compose' in node ||
      ('create' in node && typeof node.create === 'function'))
  );
}

/** Describes a node as a run would, to find mistakes before there is a run. */
export function checkNode(
  file: FoundFile,
  system: SystemDefinition,
  place: Pick<NodePlace, 'id' | 'nodes' | 'options'>,
): NodeDefinition | null {
  const { name, node } = system;
  if (typeof node !== 'function') return null;
  let described: NodeDefinition;
  try {
    described = node(exampleOf(place));
  } catch (error) {
    const place = placeIn(file.path, error) ?? placeOfField(file.path, file.text, 'node');
    throw new InputError({
      message: `${place}: ${name}: its node cannot be described: ${messageOf(error)}`,
      hint: 'node() must only describe; what has to be done goes into setup()',
      cause: error,
    });
  }
  const all = { ...described, ...Object.assign({}, ...Object.values(described.sidecars ?? {})) };
  checkFields(file, `a node of ${name}`, all, NODE_FIELDS);
  checkProcess(file, name, described);
  for (const sidecar of Object.values(described.sidecars ?? {})) checkProcess(file, name, sidecar);
  checkPorts(file, name, described);
  return described;
}

function checkProcess(file: FoundFile, name: string, { run, memory }: ProcessDefinition): void {
  const sources = [run].flat();
  if (sources.length === 0 || sources.some((source) => typeof source?.kind !== 'string')) {
    const hint = "write it as run: image('…'), build('./Dockerfile') or command('…')";
    throw problem(file, 'run', `${name}: a node does not say what it runs`, hint);
  }
  if (memory !== undefined && parseByteSize(memory) === null) {
    throw problem(file, 'memory', `${name}: '${memory}' is no amount of memory`, 'write 512MiB');
  }
}

function checkPorts(file: FoundFile, name: string, { ports }: NodeDefinition): void {
  const { peers, ...named } = isObject(ports) ? (ports as NodeDefinition['ports']) : {};
  if (Object.keys(named).length === 0) {
    const hint = 'write it as ports: { client: 2379 }';
    throw problem(file, 'ports', `${name}: a node has no port for clients`, hint);
  }
  const numbers = [...Object.values(named), ...[peers ?? []].flat()];
  const strange = numbers.find(
    (port) => !Number.isInteger(port) || Number(port) < 1 || Number(port) > 65_535,
  );
  if (strange === undefined) return;
  throw problem(file, String(strange), `${name}: ${String(strange)} is no port`, 'take 1 to 65535');
}

function exampleOf(place: Pick<NodePlace, 'id' | 'nodes' | 'options'>): NodePlace {
  return {
    ...place,
    host: (node) => `198.18.0.${node.slice(1)}`,
    data: (name) => `/data/${name}`,
    runtime: 'docker',
    life: 1,
  };
}

function checkFields(file: FoundFile, what: string, value: object, known: readonly string[]): void {
  const strange = Object.keys(value).find((key) => !known.includes(key));
  if (strange === undefined) return;
  throw problem(file, strange, `${what} has no field '${strange}'`, hintFor(strange, known));
}

function problem(file: FoundFile, field: string, text: string, hint: string): InputError {
  return new InputError({ message: `${placeOfField(file.path, file.text, field)}: ${text}`, hint });
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
