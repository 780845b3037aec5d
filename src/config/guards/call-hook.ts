// Calls an asynchronous hook of a config. Hooks often fail while a server starts or has a fault, so
// their callers tolerate errors. An error that no server can cause ends the run instead.

import { HookError, hintOf, messageOf } from '../../base/errors.ts';
import { hookLinksOf, MESSAGE_MS } from '../../clients/hook-links.ts';
import { AbsentPortError, UnknownNodeError } from '../../clients/link-errors.ts';
import { AccessError } from '../../clients/tls/guard-access.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import type { HookLinks } from '../definition.ts';
import type { OwnSystem } from '../own.ts';
import { firstPlaceIn } from '../place-in.ts';
import { WrongResultError } from './guard.ts';

/** Other TypeErrors, such as `body.peers.map is not a function`, may come from a partial response. */
const WRONG_CODE =
  /^(Assignment to constant|(fetch\(\.\.\.\)\.)?[\w$]+ is not a function|.* is not a constructor)/;

export interface HookCall {
  /** The keys that lead to the hook, such as `['membership', 'add']`. */
  readonly path: readonly string[];
  readonly access: NodeAccess;
  readonly signal: AbortSignal;
  /** The time limit of a message. */
  readonly timeoutMs?: number;
  /** Whether the run cannot start unless the hook succeeds on every node. */
  readonly isRequired?: boolean;
}

export async function callHook<T>(
  own: OwnSystem,
  call: HookCall,
  hook: (links: HookLinks) => Promise<T> | T,
): Promise<T> {
  const { path, access, signal, timeoutMs = MESSAGE_MS } = call;
  const links = await hookLinksOf(own, access, timeoutMs, signal);
  try {
    return await hook(links);
  } catch (error) {
    if (!isMistake(own, call, error)) throw error;
    const mistake = error instanceof WrongResultError ? error : located(own, path, error);
    access.giveUp?.(mistake);
    throw mistake;
  }
}

function isMistake(own: OwnSystem, { path, isRequired }: HookCall, error: unknown): boolean {
  if (error instanceof HookError) return true;
  if (error instanceof AbsentPortError) return isRequired === true;
  if (error instanceof UnknownNodeError) return isLiteralArgument(own.file.text, error.node);
  // A package may fail in any way when it loses a connection.
  if (error instanceof ReferenceError) return own.placeOf(error) !== null;
  if (!(error instanceof TypeError) || own.placeOf(error) === null) return false;
  return WRONG_CODE.test(error.message) || callsUnknownLink(own.file.text, path, error);
}

/** Whether the config passes this name as it is, as in `url('http', 'n9')`. */
function isLiteralArgument(source: string, node: string): boolean {
  const calls = source.matchAll(
    /\b(?:host\(|(?:url|address|exec)\([^()]*,)\s*['"`]([\w.-]+)['"`]\s*\)/g,
  );
  return [...calls].some(([, name]) => name === node);
}

/** Whether the missing method is one of the hook's first parameter, as in `node.urll()`. */
function callsUnknownLink(source: string, path: readonly string[], { message }: Error): boolean {
  const [, receiver] = /^(\w+)\.\w+ is not a function/.exec(message) ?? [];
  if (receiver === undefined) return false;
  return new RegExp(`\\b${path.at(-1)}(:\\s*(async\\s*)?)?\\(${receiver}[,:)]`).test(source);
}

function located(own: OwnSystem, path: readonly string[], cause: unknown): HookError {
  const { name } = own.definition;
  if (cause instanceof AccessError) {
    const message = `${own.placeOfField(name, 'client')}: ${cause.message}`;
    return new HookError({ message, ...(cause.hint && { hint: cause.hint }), cause });
  }
  const place = firstPlaceIn(own.file.path, cause) ?? own.placeOfField(name, ...path);
  return new HookError({
    message: `${place}: ${name}: ${path.join('.')}() threw an error: ${messageOf(cause)}`,
    hint: hintOf(cause) ?? 'correct this function',
    cause,
  });
}
