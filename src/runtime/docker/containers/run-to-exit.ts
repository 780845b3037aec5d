// Starts a container that performs one task, and waits for its result.

import { finished } from 'node:stream/promises';
import type Docker from 'dockerode';
import { attach } from '../engine/attach.ts';
import { createDemultiplexer } from '../engine/demultiplex.ts';
import { call } from '../engine/engine.ts';

const OUTPUT_LENGTH_MAX = 16 * 1024;

/** Returns the exit code and the end of each output. `what` names the task in errors. */
export async function runToExit(
  container: Docker.Container,
  what: string,
  deadlineMs: number,
): Promise<{ code: number; stdout: string; stderr: string }> {
  const stream = await call(what, attach(container, { stdin: false }));
  const output = { stdout: '', stderr: '' };
  const read = createDemultiplexer((kind, content) => {
    output[kind] = `${output[kind]}${content}`.slice(-OUTPUT_LENGTH_MAX);
  });
  // The exit code decides, even if some output is lost.
  const drained = finished(stream.on('data', read), { writable: false }).catch(() => undefined);
  try {
    await call(what, container.start());
    const { StatusCode: code } = await call(what, container.wait(), deadlineMs);
    await call(what, drained);
    return { code, ...output };
  } finally {
    stream.destroy();
  }
}
