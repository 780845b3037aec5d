// Clock faults on the x86-64 kernel of Debian unstable, under QEMU.

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { buildTracer } from '../../src/runtime/sandbox/functions/build-tracer.ts';
import { root } from '../support/imports.ts';
import { isRoot, isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import {
  installLab,
  installNode,
  PACKAGES,
  resultsIn,
  runGuest,
  unpack,
} from './support/emulated-machine.ts';

const SUBJECT = "Debian unstable's kernel";
const TOOLS = ['qemu-system-x86_64', 'cc', 'depmod', 'mkfs.ext4'];
/** Only ends a machine that hangs. */
const GUEST_TIMEOUT_MS = 1_500_000;
const HOUR_MS = 3_600_000;
const JUMP = {
  id: 'jump',
  kind: 'clock',
  at: 500,
  until: 2_500,
  targets: { select: 'all' },
  params: { type: 'jump', offsetMs: HOUR_MS },
};

const canTest =
  process.arch === 'x64' && isRoot(SUBJECT) && TOOLS.every((tool) => isThere(tool, SUBJECT));

describe.runIf(canTest)(`on ${SUBJECT}`, () => {
  let output = '';
  const resultsOf = (name: string) => resultsIn(output, name);

  beforeAll(async () => {
    const folder = temporaryFolder('unstable-kernel');
    await unpack('sid', 'amd64', join(folder, 'root'), [...PACKAGES, 'linux-image-cloud-amd64']);
    installNode(folder, process.execPath);
    const lab = installLab(folder, 'unstable-kernel', { 'plan.json': JSON.stringify([JUMP]) });
    copyFileSync(await buildTracer(), join(lab, 'tracer'));
    await execa('cc', ['-pthread', 'server.c', 'library.c', '-o', join(lab, 'traced-server')], {
      cwd: join(root, 'test/unit/runtime/tracer/support'),
    });
    output = await runGuest(folder, GUEST_TIMEOUT_MS);
  }, 2 * GUEST_TIMEOUT_MS);

  it('a plain write is refused', () => {
    expect(resultsOf('plain-write')).toEqual(['EIO']);
  });

  it('a clock jump has evidence, with a noexec /tmp and with Yama', () => {
    expect(resultsOf('run')[0].results?.faults[0].evidence, output).toMatchObject({
      effective: true,
      summary: `n1 off by ${HOUR_MS} ms`,
    });
    // The server's own log confirms the jump and the healing.
    const seconds = resultsOf('n1').map((offsetMs) => Math.round(Math.abs(offsetMs) / 1_000));
    expect(seconds).toContain(3_600);
    expect(seconds.at(-1)).toBe(0);
  });

  it('clock faults and the function tracer work together', () => {
    const [{ answers, status, server }] = resultsOf('traced');
    for (const answer of answers) expect(answer).toEqual({ id: 1, ok: true, output: '' });
    expect(status.functions).toBeGreaterThan(0);
    expect(status.failure).toBeUndefined();
    expect(server).toBe('ok');
  });

  it('--nemesis clock is bad input if Yama forbids tracing', () => {
    expect(resultsOf('refused'), output).toEqual([254]);
    expect(output).toContain('kernel.yama.ptrace_scope');
  });
});
