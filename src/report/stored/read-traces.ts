// Reads what a run's traces are made from.

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { epochMsOf } from '../../base/clock.ts';
import { readJsonLines } from '../../history/json-lines.ts';
import { readHistoryFile } from '../../history/jsonl.ts';
import { RunFile, readStoredRun } from '../../run/stored/stored-run.ts';
import type { MessageEvent } from '../../runtime/observation/message-trace.ts';
import type { Traced } from '../traces.ts';

/** Throws an `InputError` where the run cannot be read. */
export function readTraced(directory: string): Traced {
  const { test, results } = readStoredRun(directory);
  const messages: MessageEvent[] = [];
  readJsonLines(join(directory, RunFile.messages), (line) => {
    messages.push(line as unknown as MessageEvent);
    return true;
  });
  return {
    system: test.spec.system,
    idPrefix: createHash('sha256').update(test.runId).digest('hex').slice(0, 16),
    startedAt: epochMsOf(test.startedAt),
    history: readHistoryFile(join(directory, RunFile.history)),
    faults: results?.faults ?? [],
    messages,
  };
}
