// The Docker engine: found, asked whether it is there, and called with a deadline and errors that
// say what to do.

import { homedir } from 'node:os';
import type Docker from 'dockerode';
import { EngineLostError, HarnessError, messageOf } from '../../../base/errors.ts';
import { withDeadline } from '../../host/with-deadline.ts';
import { describeAddress, type EngineAddress, listEngineAddresses } from './engine-address.ts';
import { connectionHint, hintFor } from './engine-errors.ts';
import { certificateProblem } from './engine-tls.ts';
import { isOwnAddress } from './own-address.ts';

/** An engine that has answered. */
export interface Engine {
  readonly docker: Docker;
  /** Where it was found, in Docker's notation. */
  readonly address: string;
  readonly version: string;
  readonly apiVersion: string;
  /** In Go's notation: `linux`, `amd64`. */
  readonly os: string;
  readonly architecture: string;
  readonly kernel: string;
  readonly isPodman: boolean;
  /** Whether an address that the engine gave out, to a bridge of its own, is this machine's. */
  readonly isHere: (address: string) => Promise<boolean>;
}

/** The engine, or why there is none and what to do about it. */
export type EngineSearch =
  | { readonly found: true; readonly engine: Engine }
  | { readonly found: false; readonly reason: string; readonly remedy: string };

/** One that is busy starting containers takes seconds to say its version. */
const PING_DEADLINE_MS = 10_000;
const CALL_DEADLINE_MS = 60_000;
const API_MINOR_MIN = 40;
/** Logging in takes further time, and `ssh` reports its own timeout. */
const SSH_PATIENCE_FACTOR = 3;
/** Set to 1, it makes clients use the tunnel even if the engine's bridge is reachable. */
export const TUNNEL_VARIABLE = 'ORDEAL_TUNNEL';
const TUNNEL_VARIABLES = [TUNNEL_VARIABLE, 'ORDEAL_PUBLISH_PORTS'];

/** Looks for an engine where Docker's own tools would. Never rejects. */
export async function findEngine(patienceMs = PING_DEADLINE_MS): Promise<EngineSearch> {
  const search = listEngineAddresses({
    variables: process.env,
    homeDirectory: homedir(),
    platform: process.platform,
    userId: process.getuid?.() ?? null,
  });
  if (search.kind === 'unusable') {
    return { found: false, reason: search.reason, remedy: search.remedy };
  }
  const failures: { readonly address: EngineAddress; readonly error: unknown }[] = [];
  for (const address of search.addresses) {
    try {
      return judge(await openEngine(address, patienceMs));
    } catch (error) {
      failures.push({ address, error });
    }
  }
  // A socket that exists but refuses us says more than seven that do not exist.
  const telling = failures.find((failure) => codeOf(failure.error) !== 'ENOENT') ?? failures[0];
  if (telling === undefined) {
    return {
      found: false,
      reason: 'no Docker engine address is configured',
      remedy: 'set DOCKER_HOST',
    };
  }
  return { found: false, ...explainFailure(telling.address, telling.error) };
}

/** Why `openEngine` failed, and what to do about it. */
export function explainFailure(
  address: EngineAddress,
  error: unknown,
): { readonly reason: string; readonly remedy: string } {
  const wasReached = !/^(ECONNREFUSED|ENOTFOUND|EAI_|E\w+UNREACH)/.test(codeOf(error));
  const folder = address.kind === 'tcp' && wasReached ? address.certificates : null;
  // OpenSSL's full message is mostly source positions. With several addresses, there is only a code.
  const text = /SSL routines:\w*:([^:]+)/.exec(messageOf(error))?.[1] ?? messageOf(error).trim();
  const causes = [text || codeOf(error), folder && certificateProblem(folder)];
  const cause = causes.filter(Boolean).join('; ');
  return {
    reason: `cannot connect to a Docker engine at ${describeAddress(address)} (${address.source}): ${cause}`,
    remedy: address.kind === 'socket' ? hintFor(error) : connectionHint(address.kind, cause),
  };
}

/**
 * Connects to the engine at an address. Rejects with what the connection gave. Loads dockerode,
 * which takes long.
 */
export async function openEngine(
  address: EngineAddress,
  patienceMs = PING_DEADLINE_MS,
): Promise<Engine> {
  const { createEngineClient } = await import('./engine-client.ts');
  const docker = createEngineClient(address);
  const deadlineMs = patienceMs * (address.kind === 'ssh' ? SSH_PATIENCE_FACTOR : 1);
  const version = await withDeadline(docker.version(), deadlineMs, 'the version request');
  if (typeof version?.ApiVersion !== 'string' || typeof version.Os !== 'string') {
    throw new Error('the response is not from a Docker engine');
  }
  return {
    docker,
    address: describeAddress(address),
    version: version.Version,
    apiVersion: version.ApiVersion,
    os: version.Os,
    architecture: version.Arch,
    kernel: version.KernelVersion ?? 'unknown',
    isPodman: (version.Components ?? []).some(({ Name }) => Name.startsWith('Podman')),
    isHere: async (given) =>
      TUNNEL_VARIABLES.every((name) => process.env[name] !== '1') && (await isOwnAddress(given)),
  };
}

/** Whether the engine answers right now. Never rejects. */
export async function pingEngine(engine: Engine): Promise<boolean> {
  try {
    await withDeadline(engine.docker.ping(), PING_DEADLINE_MS, 'a ping');
    return true;
  } catch {
    return false;
  }
}

/** What to say of an engine that does not answer a ping any more. */
export function engineLost({ address }: Engine, cause?: unknown): EngineLostError {
  return new EngineLostError({
    message: `the Docker engine at ${address} stopped responding`,
    hint: 'restart it, then run `ordeal clean` to remove this run’s leftover resources',
    cause,
  });
}

/** Awaits an engine call; its failure becomes a `HarnessError` that says what was being done. */
export async function call<T>(
  what: string,
  work: Promise<T>,
  deadlineMs: number = CALL_DEADLINE_MS,
): Promise<T> {
  try {
    return await withDeadline(work, deadlineMs, what);
  } catch (error) {
    if (error instanceof HarnessError) throw error;
    const message = `${what}: ${messageOf(error).trim()}`;
    throw new HarnessError({ message, hint: hintFor(error), cause: error });
  }
}

/** The error's `ENOENT`, `EACCES` … or an empty string. */
function codeOf(error: unknown): string {
  const code = (error as { readonly code?: unknown } | null)?.code;
  return typeof code === 'string' ? code : '';
}

function judge(engine: Engine): EngineSearch {
  if (engine.os !== 'linux') {
    return {
      found: false,
      reason: `the engine at ${engine.address} runs ${engine.os} containers`,
      remedy: 'switch Docker to Linux containers',
    };
  }
  const minor = Number(engine.apiVersion.split('.')[1]);
  if (engine.apiVersion.startsWith('1.') && minor < API_MINOR_MIN) {
    return {
      found: false,
      reason: `the engine at ${engine.address} is too old (API ${engine.apiVersion})`,
      remedy: `update Docker to an engine with API 1.${API_MINOR_MIN} or newer`,
    };
  }
  return { found: true, engine };
}
