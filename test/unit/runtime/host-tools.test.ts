import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, expect, it, vi } from 'vitest';
import { findCommand } from '../../../src/runtime/host/host-tools.ts';
import { startDetached } from '../../../src/runtime/process/namespace.ts';
import { runTool } from '../../../src/runtime/sandbox/run-tool.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

afterEach(() => vi.unstubAllEnvs());

// Debian and macOS both have `chroot` in /usr/sbin.
it('finds a tool in sbin that PATH lacks, also from within another tool', async () => {
  vi.stubEnv('PATH', '/usr/bin:/bin');
  const path = findCommand('chroot');
  expect(path).toMatch(/bin\/chroot$/);
  const lookUp = ['sh', '-c', 'command -v chroot'];
  expect(await runTool(lookUp)).toBe(`${path}\n`);
  expect(await text(startDetached(lookUp, {}).stdout)).toBe(`${path}\n`);
});

it('prefers PATH to the system folders', () => {
  const folder = temporaryFolder('tools');
  writeFileSync(join(folder, 'chroot'), '', { mode: 0o755 });
  vi.stubEnv('PATH', folder);
  expect(findCommand('chroot')).toBe(join(folder, 'chroot'));
  expect(findCommand('no-such-tool')).toBeNull();
});
