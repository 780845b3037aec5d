// A pause of a server whose main thread waits in vfork, as it does whenever it starts a command.

import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { isThere } from '../support/requirements.ts';
import { startOrdeal } from './support/ordeal.ts';

/** Neither process leaves posix_spawn, because the FIFO has no writer. One has a second thread. */
const SERVER = `
import os, socket, sys, threading, time
fifo = sys.argv[1] + '/fifo'
os.mkfifo(fifo)
listener = socket.create_server(('0.0.0.0', 8080), backlog=4096)
if os.fork() == 0:
    threading.Thread(target=time.sleep, args=[3600]).start()
    time.sleep(0.1)
os.posix_spawn('/bin/true', ['true'], {}, file_actions=[(os.POSIX_SPAWN_OPEN, 0, fifo, os.O_RDONLY, 0)])
`;

const CONFIG = `export default { systems: [{
  name: 'spawning',
  nodes: 1,
  node: ({ data }) => ({
    run: { kind: 'command', path: '/usr/bin/python3' },
    args: ['-c', ${JSON.stringify(SERVER)}, data('run')],
    ports: { main: 8080 },
  }),
}] };`;

it('pauses and resumes a parent that waits for its stopped child', async () => {
  if (!isThere('/usr/bin/python3', 'a pause during vfork')) return;
  const folder = projectWith({ 'ordeal.config.mjs': CONFIG });
  const words = 'run --runtime process --nemesis pause --time-limit 5s --rate 10 --seed 1 --json';
  const { stdout, stderr } = await startOrdeal(words.split(' '), {}, folder);
  const { verdict, doubts, faults } = JSON.parse(stdout).results;
  expect([verdict, doubts], stderr).toEqual(['valid', []]);
  expect(faults[0].evidence.effective).toBe(true);
});
