// Runs esbuild's `transform` for a program that may not start esbuild's child process. A transform
// depends only on its arguments, so it is deterministic, and all incarnations share its result.

import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import { messageOf } from '../../../base/errors.ts';
import type { Device } from './types.ts';

export interface TransformCommand {
  /** The main module of the program's esbuild. */
  readonly library: string;
  readonly text: string;
  readonly options: object;
}

export type TransformReply =
  | { readonly result: object }
  | { readonly failure: { readonly message: string; readonly errors: unknown } };

const CACHED_MAX = 5_000;
const cache = new Map<string, TransformReply>();

export const esbuildDevice: Device<TransformCommand, TransformReply> = {
  settings: null,
  handle(command, reply) {
    const json = JSON.stringify(command, (_, one) => (one instanceof RegExp ? String(one) : one));
    const key = createHash('sha256').update(json).digest('hex');
    const outcome = cache.get(key) ?? transform(command);
    if (cache.size < CACHED_MAX && 'result' in outcome) cache.set(key, outcome);
    reply(outcome);
  },
};

function transform({ library, text, options }: TransformCommand): TransformReply {
  try {
    const esbuild = createRequire(library)(library);
    return { result: esbuild.transformSync(text, { ...options, logLevel: 'silent' }) };
  } catch (error) {
    return { failure: { message: messageOf(error), errors: Object(error).errors ?? [] } };
  }
}
