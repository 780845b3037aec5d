// `ordeal serve`: all stored runs in the browser, until Ctrl-C.

import { defineCommand, valueRow } from '../command.ts';
import { wholeNumber } from '../option-values.ts';
import { outRow } from '../options/common.ts';

const DEFAULT_PORT = 7867;

export const serveCommand = defineCommand({
  name: 'serve',
  summary: 'browse, compare and follow runs in a local web UI',
  description:
    'Starts a web UI on 127.0.0.1, reachable only from this machine. Use it to filter, sort ' +
    'and compare stored runs, see trends over time, and follow an active run. Press Ctrl-C to ' +
    'stop it.',
  operands: [],
  options: {
    out: outRow,
    port: valueRow({
      placeholder: 'n',
      summary: 'port on 127.0.0.1; 0 picks a free port',
      parse: wholeNumber(0, 65_535),
      initial: DEFAULT_PORT,
      shown: String(DEFAULT_PORT),
    }),
  },
  examples: [{ line: 'serve', what: 'browse the runs in runs/' }],
  load: async () => (await import('../actions.ts')).serveAction,
});
