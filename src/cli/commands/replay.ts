// `ordeal replay RUN`: does a stored run again. A simulated one must come out the same, event by
// event.

import { defineCommand, flagRow, valueRow } from '../command.ts';
import { wholeNumber } from '../option-values.ts';
import { configRow, outRow, verboseRow } from '../run/options.ts';
import { runOperand } from './report.ts';

export const replayCommand = defineCommand({
  name: 'replay',
  summary: 'do a stored run again, and compare',
  description:
    'A simulated run must come out the same, byte for byte; the first event that differs is named. If ' +
    'another build of Ordeal made it, a difference exits 1 for an invalid replay and 2 otherwise. A run in ' +
    'containers or processes is repeated with the same operations, faults and seed, as closely as reality allows; ' +
    '--times says how often it fails, and how often in the same way.',
  operands: [runOperand],
  options: {
    times: valueRow({
      placeholder: 'n',
      summary: 'docker and process: how often to run it; a simulation is the same every time',
      parse: wholeNumber(1, 1_000),
      initial: 1,
      shown: '1',
    }),
    config: configRow,
    out: outRow,
    messages: flagRow('sim and process: store every message in messages.jsonl'),
    verbose: verboseRow,
    json: flagRow('print the result as one JSON document'),
  },
  examples: [
    { line: 'replay latest', what: 'the run before this, once more' },
    { line: 'replay latest --times 10', what: 'how often does it fail?' },
    { line: 'replay latest --messages', what: 'and keep what the nodes said to each other' },
  ],
  load: async () => (await import('../actions.ts')).replayAction,
});
