// Exits and message traces of Maelstrom programs that run as local processes.

import { expect, it, onTestFinished } from 'vitest';
import { ProcessCluster } from '../../../../src/runtime/process/cluster.ts';
import { statOf } from '../../../../src/runtime/sandbox/neighbours.ts';
import { launchSpec } from '../../../support/launches.ts';

const POLL = { timeout: 10_000 };
const INIT = `read _; echo '{"src":"n1","dest":"ordeal","body":{"type":"init_ok","in_reply_to":1}}'`;

/** One node, which runs `script` after it has answered `init`. */
async function start(script: string) {
  const [exits, messages] = [[], []];
  const argsOf = () => ['-c', `${INIT}; ${script}`];
  const cluster = new ProcessCluster({
    ...launchSpec('piped'),
    implementation: {
      kind: 'speaker',
      program: 'sh',
      argsOf,
      greetings: () => [],
      latencyMs: () => 0,
    },
    onMessage: (event) => messages.push(event),
  });
  onTestFinished(async () => void (await cluster.stop()));
  const listen = () => cluster.onNodeExit((exit) => exits.push(exit));
  await cluster.start();
  return { cluster, exits, messages, listen };
}

it('reports an exit that happened before the run was listening', async () => {
  const { cluster, exits, listen } = await start('exit 3');
  await expect.poll(() => cluster.nodeState('n1'), POLL).toMatchObject({ status: 'down' });
  listen();
  expect(exits).toEqual([{ node: 'n1', reason: 'exit code 3' }]);
});

it.each([
  ['holds its pipes', 'sleep 30 & echo $! >&2; exit 3'],
  ['has closed them', 'sleep 30 >/dev/null 2>&1 & echo $! >&2; exit 0'],
])('reports an exit, and ends a worker that %s', async (_, script) => {
  const { exits, listen } = await start(script);
  listen();
  await expect.poll(() => exits, POLL).toHaveLength(1);
  const worker = Number(exits[0].reason.split(': ')[1]);
  await expect.poll(() => statOf(worker)[0] ?? 'Z', POLL).toBe('Z');
});

it('numbers traced messages itself, also if a node passes on the id that it received', async () => {
  const { messages } = await start(
    `echo '{"id":7,"src":"n1","dest":"n1","body":{"type":"x"}}'; cat >/dev/null`,
  );
  await expect.poll(() => messages, POLL).toHaveLength(2);
  expect(messages.map(({ id }) => id)).toEqual([0, 0]);
});
