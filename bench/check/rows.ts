// The commands that the `ordeal check` benchmark measures.

import type { InputName } from './inputs.ts';

export interface Row {
  readonly name: string;
  readonly input: InputName;
  readonly flags: readonly string[];
  /** An earlier row on the same file, with whose peak memory this row is also compared. */
  readonly memoryReference?: string;
  /** An earlier row on the same history without extra fields, for a comparison of CPU time. */
  readonly plainReference?: string;
}

function registerRows(name: string, input: InputName): Row[] {
  const model = `${name} --model`;
  const flags = ['--workload', 'register'];
  return [
    { name: model, input, flags: ['--model', 'register'] },
    { name: `${name} --workload`, input, flags, memoryReference: model },
  ];
}

function sessionRows(name: string, input: InputName): Row[] {
  const usual = ['read-committed', 'read-atomic'];
  // AWDIT checks the Biswas–Enea models. `causal` is an alias of theirs.
  return ['causal', ...usual, ...usual.map((model) => `${model}-biswas-enea`)].map((model) => ({
    name: `${model} ${name}`,
    input,
    flags: ['--workload', 'rw-register', '--consistency', model],
  }));
}

/** `--json` may cost more, because it includes results that the terminal output omits. */
function withJson({ name, input, flags, memoryReference }: Row): Row {
  const reference =
    memoryReference === undefined ? {} : { memoryReference: `${memoryReference} --json` };
  return { name: `${name} --json`, input, flags: [...flags, '--json'], ...reference };
}

const terminalRows: readonly Row[] = [
  ...registerRows('register 100k operations', 'register-100k.operations.jsonl'),
  ...registerRows('register 100k ordeal', 'register-100k.jsonl'),
  ...registerRows('register 1M operations', 'register-1m.operations.jsonl'),
  ...registerRows('register 1M ordeal', 'register-1m.jsonl'),
  ...sessionRows('100k plume', 'sessions-100k.plume.txt'),
  ...sessionRows('100k ordeal', 'sessions-100k.jsonl'),
  {
    name: 'list-append 1M ordeal',
    input: 'list-append-1m.jsonl',
    flags: ['--workload', 'list-append'],
  },
];

function withExtraFields(name: string, input: InputName): Row {
  const { flags } = terminalRows.find((row) => row.name === name) as Row;
  return { name: `${name} extra fields`, input, flags, plainReference: name };
}

/** Each name has the model, the number of operations and the file format. */
export const rows: readonly Row[] = [
  ...terminalRows,
  withExtraFields('register 100k operations --model', 'register-100k-extra.operations.jsonl'),
  withExtraFields('register 100k ordeal --model', 'register-100k-extra.jsonl'),
  withExtraFields('read-committed 100k ordeal', 'sessions-100k-extra.jsonl'),
  ...terminalRows.map(withJson),
];
