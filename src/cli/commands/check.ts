// `ordeal check RUN|FILE…`: judges a stored run, or histories by themselves, once more.

import { defineCommand } from '../command.ts';
import { checkOptions } from '../options/check.ts';

export const checkCommand = defineCommand({
  name: 'check',
  summary: 'check a stored run or a history file',
  operands: [
    {
      name: 'run|file',
      summary:
        'a run (its directory, the end of its name, or latest), a history file, a Jepsen store/ ' +
        'directory, or an etcd robustness report; - reads standard input',
      required: true,
      variadic: true,
      choices: () => ['latest'],
    },
  ],
  options: checkOptions,
  mainOptions: [
    'workload',
    'model',
    'consistency',
    'format',
    'initial',
    'budget',
    'explain',
    'report',
    'out',
    'json',
  ],
  examples: [
    { line: 'check latest', what: 'the most recent run' },
    { line: 'check runs/raft-kv/20260102T030405.678Z-7', what: 'a run, by directory' },
    { line: 'check history.jsonl --workload register', what: 'a history file' },
    {
      line: 'check history.edn --workload list-append --consistency snapshot-isolation',
      what: 'transactions, against a weaker model',
    },
    { line: 'check *.edn.gz --model cas-register', what: 'Jepsen histories' },
    {
      line: 'check store',
      what: 'every test in a Jepsen or Maelstrom store/, compared with its results.edn',
    },
    { line: 'check history.edn --report report.html', what: 'also draw the history' },
    { line: 'check - --model kv --explain', what: 'a history from standard input' },
  ],
  load: () => import('../actions/check.ts'),
});
