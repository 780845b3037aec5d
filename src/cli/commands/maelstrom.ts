// `ordeal maelstrom test`: the words of Maelstrom, for programs that speak its protocol.

import { defineCommand } from '../command.ts';
import { maelstromActions, maelstromOptions } from '../options/maelstrom.ts';

const NO_SSH = 'leave it out: nodes are local processes, so it has no effect in Maelstrom either';

export const maelstromCommand = defineCommand({
  name: 'maelstrom',
  summary: 'test a program that implements the Maelstrom protocol',
  description:
    "Accepts Maelstrom's command line. `test` runs a workload against your program. `demo` " +
    'tests the bundled example programs, some of which have deliberate bugs. `doc` prints the ' +
    'messages of a workload. `serve` shows stored runs in the browser.',
  operands: [
    {
      name: 'action',
      summary: 'test, demo, doc or serve',
      required: true,
      choices: () => maelstromActions,
    },
    {
      name: 'args',
      summary: 'arguments for the program; put -- before any that start with a dash',
      required: false,
      variadic: true,
    },
  ],
  options: maelstromOptions,
  refusedFlags: {
    '-n, --node <name>': 'list the nodes in one flag: --nodes n1,n2',
    '--nodes-file <file>': 'list the nodes in one flag: --nodes n1,n2',
    '--username <name>': NO_SSH,
    '--password <text>': NO_SSH,
    '--ssh-private-key <file>': NO_SSH,
    '--strict-host-key-checking': NO_SSH,
    '--no-ssh': NO_SSH,
    '--leave-db-running': "Ordeal always stops the nodes; their logs are in the run's directory",
    '--logging-json':
      "there is no jepsen.log; use --json, or the JSON files in the run's directory",
    '-b, --host <address>': 'serve listens on 127.0.0.1 only, because runs may hold private data',
  },
  mainOptions: [
    'workload',
    'bin',
    'nodeCount',
    'timeLimit',
    'rate',
    'concurrency',
    'latency',
    'nemesis',
    'runtime',
    'seed',
    'out',
    'json',
  ],
  examples: [
    { line: 'maelstrom test -w echo --bin ./echo --time-limit 5', what: 'test an echo server' },
    {
      line: 'maelstrom test -w broadcast --bin ./node --node-count 25 --rate 100 --latency 100',
      what: 'measure messages per operation and broadcast latency',
    },
    {
      line: 'maelstrom test -w lin-kv --bin ./node --node-count 3 --nemesis partition,kill,pause',
      what: 'add faults that Maelstrom lacks',
    },
    {
      line: 'maelstrom test -w broadcast --bin ./node.mjs --runtime sim --seeds 20',
      what: 'simulate a JavaScript program with 20 seeds',
    },
  ],
  load: async () => (await import('../actions.ts')).maelstromAction,
});
