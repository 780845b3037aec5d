// Whether this process may give nodes networks of their own: as root it may, anybody else only
// inside a user namespace, where the kernel allows those.

import { readFileSync } from 'node:fs';
import type { NodeKind } from '../implementation.ts';
import { runTool } from '../sandbox/run-tool.ts';
import { THIS_HOST, tracingCapability } from '../sandbox/tracing/capability.ts';
import type { Capability } from '../types.ts';

export type Privilege =
  | { readonly kind: 'here' }
  /** Not here, but in a process that is started with these words before its own. */
  | { readonly kind: 'inside'; readonly prefix: readonly string[] }
  | { readonly kind: 'none'; readonly reason: string; readonly remedy: string };

/** Of Linux, `CAP_NET_ADMIN` and `CAP_SYS_ADMIN`. */
const CAPABILITIES = (1n << 12n) | (1n << 21n);
/**
 * A user namespace where one is root, with a network of its own. Whoever is in there ends with the
 * one who started it, however that ends.
 */
const PREFIX = ['unshare', '--map-root-user', '--net', 'setpriv', '--pdeathsig', 'KILL'] as const;

export async function findPrivilege(): Promise<Privilege> {
  if (process.platform !== 'linux') {
    const reason = `${process.platform} has no network namespaces`;
    return { kind: 'none', reason, remedy: 'use --runtime docker' };
  }
  if (hasCapabilities(readOrEmpty('/proc/self/status'))) return { kind: 'here' };
  try {
    await runTool([...PREFIX, 'true']);
    return { kind: 'inside', prefix: PREFIX };
  } catch (error) {
    return { kind: 'none', ...explainRefusal((error as Error).message, readOrEmpty) };
  }
}

/**
 * Words to start this very command with, so that nodes of these kinds can run in it; null where it
 * can go on as it is, or none would help.
 */
export async function prefixFor(kinds: readonly NodeKind[]): Promise<readonly string[] | null> {
  if (!kinds.some(({ kind }) => kind === 'server')) return null;
  const privilege = await findPrivilege();
  return privilege.kind === 'inside' ? privilege.prefix : null;
}

/** `status` is what /proc says of a process. */
export function hasCapabilities(status: string): boolean {
  const effective = BigInt(`0x${/^CapEff:\s*([0-9a-f]+)$/m.exec(status)?.[1] ?? '0'}`);
  return (effective & CAPABILITIES) === CAPABILITIES;
}

/** What keeps people from user namespaces, each with the setting that says so. */
const LOCKS = [
  {
    path: '/proc/sys/kernel/apparmor_restrict_unprivileged_userns',
    locked: '1',
    reason: 'AppArmor prevents unprivileged users from creating network namespaces',
    open: 'kernel.apparmor_restrict_unprivileged_userns=0',
  },
  {
    path: '/proc/sys/kernel/unprivileged_userns_clone',
    locked: '0',
    reason: 'the kernel prevents unprivileged users from creating user namespaces',
    open: 'kernel.unprivileged_userns_clone=1',
  },
  {
    path: '/proc/sys/user/max_user_namespaces',
    locked: '0',
    reason: 'user namespaces are disabled on this machine',
    open: 'user.max_user_namespaces=10000',
  },
] as const;

/** `said` is what came of the attempt. */
export function explainRefusal(
  said: string,
  read: (path: string) => string,
): { readonly reason: string; readonly remedy: string } {
  const missing = /spawn (\S+) ENOENT|failed to execute (\S+):/.exec(said);
  if (missing !== null) {
    const tool = missing[1] ?? missing[2];
    return { reason: `${tool} is missing`, remedy: 'install util-linux, or use --runtime docker' };
  }
  const lock = LOCKS.find(({ path, locked }) => read(path).trim() === locked);
  if (lock === undefined) {
    const [line = ''] = said.split('\n');
    const remedy =
      'run Ordeal as root, or use --runtime docker; inside a container, --privileged is required';
    return { reason: `cannot create network namespaces for the nodes: ${line}`, remedy };
  }
  const remedy = `run Ordeal as root, or run this once: sudo sysctl -w ${lock.open}`;
  return { reason: lock.reason, remedy };
}

export function localTracingCapability(): Capability {
  const ptraceScope = readOrEmpty('/proc/sys/kernel/yama/ptrace_scope').trim();
  return tracingCapability({ host: THIS_HOST, architecture: process.arch, ptraceScope });
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
