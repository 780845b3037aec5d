// Imitates a container and its sidecar, in a pid namespace: sets the clock of a busy server while the
// function tracer attaches to it and detaches again.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

const ROUNDS = 10;

function start(program, ...words) {
  const child = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  return async (line) => {
    if (line !== undefined) child.stdin.write(`${line}\n`);
    for (;;) {
      const { value } = await lines.next();
      if (!value?.startsWith('{"trace"')) return value;
    }
  };
}

const server = start('./traced-server');
const agent = start('node', 'node_modules/ordeal/dist/agent.mjs', '--beside');
const ask = async (op, fields) => JSON.parse(await agent(JSON.stringify({ id: 1, op, ...fields })));
const setClock = (offsetMs) =>
  ask('set-clock', { setting: { offsetMs, ratePpm: 1e6, sinceMs: 0 } });

await agent();
await server('listen');
await server('handle');
await server('start');
await ask('open-tracer', { file: { path: './tracer' } });
const answers = [];
for (let round = 1; round <= ROUNDS; round++) {
  await ask('set-trace', { rule: { type: 'observe' } });
  answers.push(await setClock(round * 1_000));
  await ask('set-trace', { rule: null });
  answers.push(await setClock(0));
}
const status = JSON.parse((await ask('trace-status')).output);
console.log(`result traced ${JSON.stringify({ answers, status, server: await server('stop') })}`);
process.exit();
