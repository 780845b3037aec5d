// What is wrong with a config file, said before anything is started: one line with the place, and
// what would be right.

import { RESERVED_NAMES } from '../../nemeses/index.ts';
import type { Workload } from '../../workloads/workload.ts';
import { parseByteSize } from '../base/byte-size.ts';
import { InputError, messageOf } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { hintFor } from '../base/suggest.ts';
import type { ClientMaker } from '../clients/client-maker.ts';
import { type ReadyClientMaker, readyClients } from '../clients/ready/ready-client.ts';
import { planSchema } from '../faults/plan/schema.ts';
import { shown } from '../schema/messages.ts';
import { keysOf, problemIn, withDottedPath } from '../schema/problem.ts';
import { checkChanges } from './changes/check-changes.ts';
import { checkCopies } from './check-copies.ts';
import type { NodeDefinition, ProcessDefinition, SystemDefinition } from './definition.ts';
import {
  describedNodeSchema,
  nodeSchemas,
  systemSchema,
  workloadSchema,
} from './definition-schema.ts';
import { Guard } from './guards/guard.ts';
import { guardWorkload } from './guards/guard-workload.ts';
import { nodeCount } from './own.ts';
import { type FoundFile, firstPlaceIn, placeOfPath } from './place-in.ts';
import { DATA_FIELDS } from './typescript/declared-fields.ts';

const SYSTEM_FIELDS = [
  'name',
  'node',
  'client',
  ...Object.keys(systemSchema['properties'] as JsonObject),
  ...DATA_FIELDS,
];
const NEMESIS_FIELDS = [
  'name',
  'summary',
  'durationMs',
  'draw',
  'inject',
  'heal',
  'evidence',
  'deposesLeader',
];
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
    const hint = 'end the file with: export default defineConfig({ systems: [ … ] })';
    throw problem(file, 'export default', 'the file exports no systems', hint);
  }
  checkFields(file, 'the config', config as object, ['systems', 'workloads']);
  const names = new Set<string>();
  for (const system of systems) {
    checkSystem(file, system, workloads);
    if (names.has(system.name)) {
      const hint = 'give each system a unique name';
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
    const hint = 'create each workload with defineWorkload({ name, summary, operations, create })';
    throw problem(file, 'workloads', 'workloads: expected a list of workload definitions', hint);
  }
  return new Map(
    workloads.map((workload) => {
      const name = typeof workload.name === 'string' ? workload.name : 'workloads';
      checkShape(file, [name], workload, workloadSchema);
      return [name, guardWorkload(workload, new Guard(file, [name]))];
    }),
  );
}

function checkSystem(
  file: FoundFile,
  system: unknown,
  workloads: ReadonlyMap<string, Workload>,
): void {
  if (!isObject(system)) {
    throw problem(
      file,
      'systems',
      `systems: expected an object, got ${shown(system)}`,
      'create each system with defineSystem({ … })',
    );
  }
  const { name, node } = system as Partial<SystemDefinition>;
  if (typeof name !== 'string' || !NAME.test(name)) {
    const hint = 'use lower-case letters, digits and hyphens';
    throw problem(
      file,
      'name',
      `${typeof name === 'string' ? `'${name}'` : shown(name)} is not a valid system name`,
      hint,
    );
  }
  checkFields(file, name, system, SYSTEM_FIELDS);
  if (typeof node !== 'function') checkMadeNode(file, name, node);
  checkShape(file, [name], system, systemSchema);
  checkRanges(file, system as SystemDefinition);
  for (const { name: finding, plan } of (system as SystemDefinition).findings ?? []) {
    if (plan !== undefined) checkShape(file, [name, finding, 'plan'], plan, planSchema);
  }
  checkServed(file, system as SystemDefinition, workloads);
  checkInvariants(file, system as SystemDefinition);
  checkNemeses(file, system as SystemDefinition);
  checkChanges(file, system as SystemDefinition);
}

/** `path` is the name of a system or workload, and the keys that lead to `value`. */
function checkShape(
  file: FoundFile,
  [owner = '', ...keys]: readonly string[],
  value: unknown,
  schema: JsonObject,
): void {
  const found = problemIn(value, schema);
  if (found === null) return;
  const path = [...keys.map((key) => `/${key}`), found.path].join('');
  const place = placeOfPath(file, [owner, ...keys, ...wordsTo(value, keysOf(found.path))]);
  throw new InputError({
    message: `${place}: ${owner}: ${withDottedPath({ ...found, path })}`,
    hint: found.hint ?? found.description ?? 'docs/reference/configuration.md describes the fields',
  });
}

/** The words that lead to a field in the text of a config: list items go by their names. */
function wordsTo(value: unknown, [key, ...rest]: readonly string[]): readonly string[] {
  if (key === undefined) return [];
  const inner: unknown = Object(value)[key];
  const { name } = Object(inner) as { readonly name?: unknown };
  const isNamed = Array.isArray(value) && typeof name === 'string' && rest[0] !== 'name';
  return [isNamed ? name : key, ...wordsTo(inner, rest)];
}

function checkRanges(file: FoundFile, system: SystemDefinition): void {
  const check = (path: readonly string[], least: number, value: number): void => {
    if (value >= least) return;
    const place = placeOfPath(file, [system.name, ...path]);
    const message = `${place}: ${system.name}: ${path.join('.')}: expected at least ${least}, got ${value}`;
    throw new InputError({ message, hint: 'it cannot be below the minimum' });
  };
  const nodes = nodeCount(system);
  check(['nodes', 'default'], nodes.minimum, nodes.default);
  for (const { name, durationMs: range } of system.nemeses ?? []) {
    if (range !== undefined) check([name, 'durationMs', 'maximum'], range.minimum, range.maximum);
  }
  for (const { name, drawn } of system.options ?? []) {
    if (drawn === undefined || !('minimum' in drawn)) continue;
    check([name, 'drawn', 'maximum'], drawn.minimum, drawn.maximum);
  }
}

function checkInvariants(file: FoundFile, { name, invariants = [] }: SystemDefinition): void {
  for (const invariant of invariants) {
    checkFields(file, `an invariant of ${name}`, invariant, INVARIANT_FIELDS);
    if (!NAME.test(invariant.name)) {
      const hint = 'use lower-case letters, digits and hyphens';
      throw problem(file, 'invariants', `'${invariant.name}' is not a valid invariant name`, hint);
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
      throw problem(
        file,
        invariant.name,
        `invariant ${invariant.name} has no check function`,
        hint,
      );
    }
  }
}

function checkNemeses(file: FoundFile, { name, nemeses = [] }: SystemDefinition): void {
  for (const nemesis of nemeses) {
    checkFields(file, `a nemesis of ${name}`, nemesis, NEMESIS_FIELDS);
    if (!NAME.test(nemesis.name)) {
      const hint = 'use lower-case letters, digits and hyphens';
      throw problem(file, 'nemeses', `'${nemesis.name}' is not a valid nemesis name`, hint);
    }
    if (RESERVED_NAMES.includes(nemesis.name)) {
      const hint = 'use another name';
      throw problem(file, nemesis.name, `${nemesis.name} is the name of a built-in nemesis`, hint);
    }
  }
}

/** Without workloads and client it is tested for whether it recovers: that takes neither. */
function checkServed(
  file: FoundFile,
  { name, workloads: listed, client, options = [], copies }: SystemDefinition,
  workloads: ReadonlyMap<string, Workload>,
): void {
  const served = listed ?? (client as ClientMaker | undefined)?.workloads;
  if (served === undefined && client === undefined) return;
  if (typeof client === 'object' && 'http' in Object(client)) {
    const hint = "import httpClient from 'ordeal', and write client: httpClient({ register: … })";
    const text = `${name}: client: in TypeScript, an HTTP mapping needs httpClient`;
    throw problem(file, [name, 'client'], text, hint);
  }
  const { database } = Object(client) as Partial<ReadyClientMaker>;
  if (listed === undefined && database !== undefined && Object(served).length === 0) {
    const text = `the client of ${name}: unknown bundled client '${database}'`;
    throw problem(file, [name, database], text, hintFor(database, [...readyClients.keys()]));
  }
  if (!Array.isArray(served) || served.length === 0) {
    const hint = `list at least one; valid values: ${[...workloads.keys()].join(', ')}`;
    throw problem(file, [name, 'workloads'], `${name}: workloads: expected a non-empty list`, hint);
  }
  for (const workload of served) {
    if (workloads.has(workload)) continue;
    const hint = hintFor(String(workload), [...workloads.keys()]);
    throw problem(file, String(workload), `${name}: unknown workload '${workload}'`, hint);
  }
  if (typeof client !== 'function') {
    const hint =
      'write it as client: ({ url }) => ({ … }); a system without workloads needs none, and is tested for recovery';
    throw problem(
      file,
      [name, 'client'],
      `${name}: client: expected a function, got ${shown(client)}`,
      hint,
    );
  }
  const wrongCopies = copies && checkCopies(copies, client as ClientMaker, workloads);
  if (wrongCopies)
    throw problem(file, [name, 'copies'], `${name}: ${wrongCopies.message}`, wrongCopies.hint);
  for (const workload of served) {
    const maker = client as ClientMaker;
    const wrong =
      maker.check?.(workloads.get(workload) as Workload) ??
      maker.checkOptions?.(options.map((option) => option.name)) ??
      null;
    if (wrong !== null) {
      throw problem(
        file,
        [name, wrong.field],
        `the client of ${name}: ${wrong.message}`,
        wrong.hint,
      );
    }
  }
}

/** A node that `compose`, `maelstrom` or `defineProgram` made. */
function checkMadeNode(file: FoundFile, name: string, node: unknown): void {
  const [, schema] =
    Object.entries(nodeSchemas).find(([key]) => isObject(node) && key in node) ?? [];
  if (schema === undefined) {
    const hint = "write it as node: ({ id }) => ({ run: image('…'), ports: { … } })";
    throw problem(
      file,
      [name, 'node'],
      `${name}: node: expected a function, got ${shown(node)}`,
      hint,
    );
  }
  checkShape(file, [name, 'node'], node, schema);
}

/** Describes a node, and throws an `InputError` if the description is not valid. */
export function checkNode(
  file: FoundFile,
  name: string,
  describe: () => NodeDefinition,
): NodeDefinition {
  const guard = new Guard(file, [name, 'node']);
  const described = guard.call(() => {
    try {
      return describe();
    } catch (error) {
      const place = firstPlaceIn(file.path, error) ?? placeOfPath(file, [name, 'node']);
      throw new InputError({
        message: `${place}: ${name}: node() threw an error: ${messageOf(error)}`,
        hint: 'node() must only return a description; move side effects into setup()',
        cause: error,
      });
    }
  }, 'processes');
  const processes = [described, ...Object.values(described.sidecars ?? {})];
  for (const process of processes) {
    checkFields(file, `a node of ${name}`, process, NODE_FIELDS);
    checkProcess(file, name, process);
  }
  checkPorts(file, name, described);
  checkShape(file, [name, 'node'], described, describedNodeSchema);
  return described;
}

function checkProcess(file: FoundFile, name: string, { run, memory }: ProcessDefinition): void {
  const sources = [run].flat();
  if (sources.length === 0 || sources.some((source) => typeof source?.kind !== 'string')) {
    const hint =
      "write it as run: image('…'), build('./Dockerfile'), nodeProgram('./server.js') or command('…')";
    throw problem(
      file,
      [name, 'run'],
      `${name}: run: expected an image, a build or a command`,
      hint,
    );
  }
  if (typeof memory === 'string' && parseByteSize(memory) === null) {
    throw problem(
      file,
      [name, 'memory'],
      `${name}: memory: expected a size, got '${memory}'`,
      "write it as memory: '512MiB'",
    );
  }
}

function checkPorts(file: FoundFile, name: string, { ports }: NodeDefinition): void {
  const isMap = isObject(ports) && !Array.isArray(ports);
  const { peers, ...named } = isMap ? (ports as NodeDefinition['ports']) : {};
  if (Object.keys(named).length === 0) {
    const hint = 'write it as ports: { client: 2379 }';
    throw problem(file, [name, 'ports'], `${name}: a node has no port for clients`, hint);
  }
  const numbers = [...Object.values(named), ...[peers ?? []].flat()];
  for (const port of numbers) {
    if (Number.isInteger(port) && Number(port) >= 1 && Number(port) <= 65_535) continue;
    const place = placeOfPath(file, [name, 'ports']);
    throw new InputError({
      message: `${place}: ${name}: ${shown(port)} is not a valid port`,
      hint: 'use an integer from 1 to 65535',
    });
  }
}

function checkFields(file: FoundFile, what: string, value: object, known: readonly string[]): void {
  const strange = Object.keys(value).find((key) => !known.includes(key));
  if (strange === undefined) return;
  throw problem(file, strange, `unknown field '${strange}' in ${what}`, hintFor(strange, known));
}

function problem(
  file: FoundFile,
  words: string | readonly string[],
  text: string,
  hint: string,
): InputError {
  return new InputError({ message: `${placeOfPath(file, [words].flat())}: ${text}`, hint });
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
