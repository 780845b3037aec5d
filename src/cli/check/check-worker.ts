// A thread that does one `ordeal check` and says what is to be printed.

import { parentPort, workerData } from 'node:worker_threads';
import { assert } from '../../base/errors.ts';
import type { CheckObserver } from '../../check/watched-source.ts';
import { prepareCheck } from '../actions/check.ts';
import type { Output } from '../output.ts';
import type { CheckRequest, Said } from './apart.ts';

const port = parentPort;
assert(port !== null, 'this file is the entry of a worker thread');
const say = (said: Said): void => port.postMessage(said);
const output: Output = {
  result: (what) => say({ kind: 'print', how: 'result', what }),
  text: (what) => say({ kind: 'print', how: 'text', what }),
  json: (what) => say({ kind: 'print', how: 'json', what }),
  progress: (what) => say({ kind: 'print', how: 'progress', what }),
  live: null,
};

const { version, names, options } = workerData as CheckRequest;
const observer: CheckObserver = {
  read: (bytes) => say({ kind: 'read', bytes }),
  judging: (operations, effort) => say({ kind: 'judging', operations, effort }),
};
// What is thrown here ends the thread, and is told to who started it.
const { judge } = prepareCheck({ output, version }, names, options, { observer });
say({ kind: 'end', exitCode: await judge() });
