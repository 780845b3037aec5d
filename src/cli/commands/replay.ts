// `ordeal replay RUN`: does a stored run again. A simulated one must come out the same, event by
// event.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { anyText, wholeNumber } from '../option-values.ts';
import { configRow, outRow, verboseRow } from '../options/common.ts';
import { runOperand } from './report.ts';

export const replayCommand = defineCommand({
  name: 'replay',
  summary: 'reproduce a stored run and compare the results',
  description:
    'Simulation is deterministic, so a replay must match the stored run byte for byte; ' +
    'otherwise the first differing event is reported. If another build of Ordeal made the run, ' +
    'or its nodes are ordinary Node.js programs, ' +
    'a difference exits 1 if the replay is invalid, and 2 otherwise. Docker and process runs ' +
    'are not deterministic: they are repeated with the same operations, faults and seed, and ' +
    '--times reports how often they fail, and how often in the same way. ' +
    'With --json, a simulation that matches the stored run exits 0 whatever its verdict: ' +
    'read results.verdict.',
  operands: [runOperand],
  options: {
    times: valueRow({
      placeholder: 'n',
      summary: 'docker, process: number of replays',
      parse: wholeNumber(1, 1_000),
      initial: 1,
      shown: '1',
    }),
    jobs: valueRow({
      placeholder: 'n',
      summary: 'with --times: parallel runs',
      parse: wholeNumber(1, 64),
      initial: 1,
      shown: '1',
    }),
    inspect: valueRow<string | null>({
      placeholder: 'node',
      summary: "sim: wait for a debugger in this node's Node.js program, or in clients",
      parse: anyText,
      initial: null,
      shown: 'off',
    }),
    inspectPort: valueRow<number | null>({
      placeholder: 'n',
      summary: 'port of 127.0.0.1 for --inspect; 0 selects a free one',
      parse: wholeNumber(0, 65_535),
      initial: null,
      shown: '9229',
    }),
    config: configRow,
    out: outRow,
    messages: flagRow('sim, process: store every message in messages.jsonl'),
    verbose: verboseRow,
    json: flagRow('print the result as JSON; a matching simulation then exits 0, even if invalid'),
  },
  mainOptions: ['times', 'jobs', 'config', 'out', 'json'],
  examples: [
    { line: 'replay latest', what: 'reproduce the most recent run' },
    { line: 'replay latest --times 10', what: 'measure the failure rate' },
    { line: 'replay latest --messages', what: 'also record the messages' },
    { line: 'replay latest --inspect n1', what: 'debug the Node.js program of n1' },
  ],
  load: async () => (await import('../actions.ts')).replayAction,
});
