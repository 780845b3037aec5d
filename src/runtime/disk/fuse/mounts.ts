// Mounts and unmounts FUSE file systems with the tools of util-linux.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { runTool } from '../../sandbox/run-tool.ts';

export const FUSE_DEVICE = '/dev/fuse';
const FILE_SYSTEM_TYPE = 'fuse.ordeal';
/** See `mountLabel`. */
const LABEL = /^ordeal-[0-9a-f]{16}$/;
const OPTIONS =
  'fd=3,rootmode=40000,user_id=0,group_id=0,allow_other,nosuid,nodev,default_permissions';
/** No helper program, no mtab, and no access to the mount point. */
export const PLAIN = ['-i', '-n', '-c'];

export interface Mount {
  readonly id: number;
  /** `major:minor`, which is the same in all mount namespaces. */
  readonly device: string;
  readonly path: string;
  readonly type: string;
  readonly source: string;
  readonly isReadOnly: boolean;
}

/**
 * The label of one of Ordeal's mounts; null for any other. The type does not identify them: a
 * `mount` that uses the kernel's new mount API drops the subtype.
 */
export function labelOf({ type, source }: Pick<Mount, 'type' | 'source'>): string | null {
  return ['fuse', FILE_SYSTEM_TYPE].includes(type) && LABEL.test(source) ? source : null;
}

/** Returns the descriptor of the connection. `source` labels the mount. */
export async function mount(source: string, path: string): Promise<number> {
  const device = openSync(FUSE_DEVICE, 'r+');
  const words = [...PLAIN, '-t', FILE_SYSTEM_TYPE, '-o', OPTIONS, source, path];
  // `mountRefusal` reads the English message.
  const env = { ...process.env, LC_ALL: 'C' };
  const child = spawn('mount', words, { env, stdio: ['ignore', 'ignore', 'pipe', device] });
  const [[code], errors] = await Promise.all([
    once(child, 'exit'),
    text(child.stderr as NodeJS.ReadableStream),
  ]);
  if (code === 0) return device;
  closeSync(device);
  throw new Error(errors.split('\n')[0]);
}

/** Aborts and detaches all mounts with this label, so that no process waits on them. */
export async function unmountAll(source: string): Promise<void> {
  const own = (): Mount[] => listMounts('self').filter((one) => labelOf(one) === source);
  // Outermost first: that detaches nested mounts, whose paths lead through a dead file system.
  for (const { id, path } of own().sort((a, b) => a.path.length - b.path.length)) {
    await runTool(['umount', ...PLAIN, '--force', '--lazy', path]).catch((error: unknown) => {
      if (own().some((one) => one.id === id)) throw error;
    });
  }
}

/** The mounts that a process sees. */
export function listMounts(pid: number | 'self'): Mount[] {
  const lines = readFileSync(`/proc/${pid}/mountinfo`, 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => {
    const fields = line.split(' ').map(decodeOctal);
    const [type = '', source = ''] = fields.slice(fields.indexOf('-') + 1);
    const [id, , device = '', , path = '', options = ''] = fields;
    return { id: Number(id), device, path, type, source, isReadOnly: options.startsWith('ro') };
  });
}

function decodeOctal(field: string): string {
  return field.replace(/\\([0-7]{3})/g, (_, code) => String.fromCharCode(Number.parseInt(code, 8)));
}
