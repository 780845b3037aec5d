// The program of a signal pod, which sees the processes of its machine and has only CAP_KILL.
//
// Each line of its input is `SIGNAL ID…`, with the ids of containers. It answers with the number of
// their processes that it found and, for `LOOK`, with the number of those that it has stopped and
// that still are. If the kernel refuses a signal, it answers
// `refused CODE`. An empty line renews its lease. When that expires, it resumes all of them.

import { LEASE_MS } from '../agent-container.ts';

export const SIGNAL_PROGRAM: string = String.raw`
const fs = require('node:fs');
const read = (pid, file) => { try { return fs.readFileSync('/proc/' + pid + '/' + file, 'utf8'); } catch { return ''; } };
const stateOf = (pid) => { const stat = read(pid, 'stat'); return stat[stat.lastIndexOf(')') + 2] ?? 'X'; };
const find = (ids) => fs.readdirSync('/proc').filter((pid) => {
  const groups = /^\d+$/.test(pid) ? read(pid, 'cgroup') : '';
  return ids.some((id) => groups.includes(id)) && !'ZX'.includes(stateOf(pid));
});
const stopped = new Map();
const send = (signal, ids) => {
  const seen = new Set();
  let refusal;
  // A process may fork before its signal arrives.
  for (let before = -1; seen.size > before; ) {
    before = seen.size;
    for (const pid of find(ids).filter((each) => !seen.has(each))) {
      seen.add(pid);
      try { process.kill(Number(pid), signal); } catch ({ code }) { if (code !== 'ESRCH') refusal = code; }
    }
  }
  if (signal === 'SIGSTOP') stopped.set(ids.join(' '), [...seen]);
  else stopped.delete(ids.join(' '));
  return refusal ? 'refused ' + refusal : seen.size;
};
const resumeAll = () => { for (const key of [...stopped.keys()]) send('SIGCONT', key.split(' ')); };
let renewed = process.uptime();
setInterval(() => process.uptime() - renewed < ${LEASE_MS / 1_000} || resumeAll(), 250);
process.on('SIGTERM', () => { resumeAll(); process.exit(0); });
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  renewed = process.uptime();
  const [word, ...rest] = line.split(' ');
  const ids = rest.filter((id) => /^[0-9a-f]{64}$/.test(id));
  if (['SIGSTOP', 'SIGCONT', 'SIGKILL'].includes(word)) console.log(send(word, ids));
  else if (word === 'LOOK') {
    const alive = find(ids).filter((pid) => stopped.get(ids.join(' '))?.includes(pid));
    // A process in an uninterruptible call stops when that returns.
    console.log(alive.every((pid) => 'TtD'.includes(stateOf(pid))) ? alive.length : 0);
  }
});`;
