// Records the requests of a test command in memory, and refuses a recording that cannot be swept.

import { InputError } from '../base/errors.ts';
import { count } from '../base/text.ts';
import type { Address } from '../runtime/types.ts';
import type { UntestedWrite } from '../sweep/types.ts';
import type { Exchange } from './exchange.ts';
import { untestedWrite } from './prove-routes.ts';
import { startProxy } from './proxy.ts';
import { runTestCommand, type TestCommand } from './test-command.ts';
import type { WriteWatch } from './write-watch.ts';

/** The recording stays in memory, so it must leave most of the heap for the sweep. */
const RECORDING_MIB_MAX = 256;
/** The approximate size of an exchange's objects and traced values. It allows about 30,000 requests. */
const OVERHEAD_BYTES = 8_192;
const READS = ['GET', 'HEAD', 'OPTIONS'];
const ADDRESS_HINT =
  'send the requests to the address in ORDEAL_URL (vitest overwrites BASE_URL), or name your variable with --url-variable';

export interface RecordedCommand {
  readonly exchanges: readonly Exchange[];
  /** The number of requests after the recording was full. */
  readonly omitted: number;
  /** For example, `exited with code 1`. */
  readonly failure: string | null;
}

export async function recordCommand(
  command: TestCommand,
  { wire, ...target }: Address & { readonly wire?: WriteWatch },
  signal: AbortSignal,
  limitMib: number = RECORDING_MIB_MAX,
): Promise<RecordedCommand> {
  const problem = (text: string, hint: string): InputError =>
    new InputError({ message: `the command '${command.words[0]}' ${text}`, hint });
  const exchanges: Exchange[] = [];
  let omitted = 0;
  let bytes = 0;
  const keep = (exchange: Exchange): void => {
    if (bytes > limitMib * 2 ** 20) omitted++;
    else exchanges.push(exchange);
    bytes += sizeOf(exchange);
  };
  const proxy = await startProxy(target, keep, wire);
  const failure = await runTestCommand(command, proxy.url, signal).finally(proxy.close);
  signal.throwIfAborted();
  const sent = count(exchanges.length, 'request');
  if (exchanges.length === 0)
    throw problem(`${failure ? `${failure} and ` : ''}sent no request to the stack`, ADDRESS_HINT);
  if (exchanges.every(({ status }) => status === 0)) {
    const hint =
      'the port named above must serve plain HTTP: list the HTTP port first in the Compose file, or choose another service with clientServices (docs/applications/sweep-tests.md)';
    throw problem(`sent ${sent}, but got no response`, hint);
  }
  const writes = exchanges.filter(
    ({ method, writes }) =>
      !READS.includes(method) || [...(writes?.values() ?? [])].some(({ isOutside }) => !isOutside),
  );
  if (failure !== null && writes.every(({ status }) => status === 0 || status >= 400)) {
    const hint = 'the tests must pass on a stack with empty volumes; their output is above';
    throw problem(`${failure} without any fault, after ${sent}`, hint);
  }
  if (writes.length === 0)
    throw problem(`sent ${sent}, but no write`, 'run tests that send POST, PUT, PATCH or DELETE');
  return { exchanges, omitted, failure };
}

/** The parts of the tests that the recording lacks. They prevent `valid` until the user accepts them. */
export function unrecordedWrites({
  exchanges,
  omitted,
  failure,
}: RecordedCommand): readonly UntestedWrite[] {
  const failed = `the command ${failure} without any fault; fix its failing tests`;
  const full = `it was full after ${count(exchanges.length, 'request')}, and lacks ${omitted} more; run fewer tests`;
  return [
    ...(failure === null
      ? []
      : [untestedWrite('failing-tests', 'The rest of each failing test', failed)]),
    ...(omitted === 0 ? [] : [untestedWrite('unrecorded', 'The end of the recording', full)]),
  ];
}

function sizeOf({ body, responseBody, ...rest }: Exchange): number {
  return OVERHEAD_BYTES + (body?.length ?? 0) + responseBody.length + JSON.stringify(rest).length;
}
