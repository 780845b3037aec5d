// Only a host's refusal of the mount withdraws the storage faults.

import { expect, it, vi } from 'vitest';
import { HarnessError } from '../../../../src/base/errors.ts';
import {
  cannotMount,
  checkMount,
  FUSE,
  storageCapabilities,
  triedCapabilities,
  withMountTrials,
} from '../../../../src/runtime/disk/capabilities.ts';
import { engineRefusal } from '../../../../src/runtime/docker/engine/engine-errors.ts';

const DECLARED = { kill: { available: true }, ...storageCapabilities(FUSE) };
const DENIED = 'mount: /data: permission denied';
const TIMEOUT = 'the request "mount" took longer than 30000 ms';

const failure = (text) => cannotMount(new Error(text), 'be root');
const runtimeWith = (trial, declared: object = DECLARED) =>
  withMountTrials({ capabilities: async () => declared }, trial);

it('withdraws only the storage faults after a refusal, and tries once', async () => {
  const trial = vi.fn().mockRejectedValue(failure(DENIED));
  const runtime = runtimeWith(trial);
  expect(await runtime.capabilities({})).toEqual(DECLARED);
  expect(trial).not.toHaveBeenCalled();
  const expected = {
    kill: { available: true },
    'power-loss': { available: false, reason: expect.stringContaining(DENIED), remedy: 'be root' },
  };
  expect(await triedCapabilities(runtime, {})).toMatchObject(expected);
  expect(await triedCapabilities(runtime, {})).toMatchObject(expected);
  expect(await runtime.capabilities({})).toMatchObject(expected);
  expect(trial.mock.calls).toEqual([['power-loss']]);
});

it('reports a timeout as a failure of the harness, and does not remember it', async () => {
  const trial = vi.fn().mockRejectedValueOnce(failure(TIMEOUT)).mockResolvedValue(undefined);
  const runtime = runtimeWith(trial);
  await expect(triedCapabilities(runtime, {})).rejects.toThrow(HarnessError);
  expect(await triedCapabilities(runtime, {})).toEqual(DECLARED);
  expect(await triedCapabilities(runtime, {})).toEqual(DECLARED);
  expect(trial).toHaveBeenCalledTimes(2);
});

it('tries no mount for nodes that are not servers', async () => {
  const trial = vi.fn();
  await triedCapabilities(runtimeWith(trial, { 'power-loss': { available: true } }), {});
  expect(trial).not.toHaveBeenCalled();
});

it.each([
  ["ENOENT: no such file or directory, open '/dev/fuse'", 'limited'],
  ["EPERM: operation not permitted, open '/dev/fuse'", 'limited'],
  [DENIED, 'limited'],
  ['mount: /data: must be superuser to use mount.', 'limited'],
  ['mount: /data: wrong fs type, bad option, bad superblock on ordeal-0', 'limited'],
  ['its process exited: unshare: unshare failed: Operation not permitted', 'limited'],
  [TIMEOUT, 'failed'],
  ["EMFILE: too many open files, open '/dev/fuse'", 'failed'],
  ['mount: /data: mount(2) system call failed: Cannot allocate memory.', 'failed'],
  ['spawn mount EAGAIN', 'failed'],
  ['its process exited', 'failed'],
  ['', 'failed'],
])('doctor reports "%s" as %s', async (text, state) => {
  expect(await checkMount('', Promise.reject(failure(text)))).toMatchObject({ state });
});

const NO_DEVICE = 'error gathering device information while adding custom device "/dev/fuse"';

it.each([
  [500, `${NO_DEVICE}: no such file or directory`, true],
  [500, `${NO_DEVICE}: not a device node`, true],
  [500, 'path /var/lib/docker/volumes is mounted on / but it is not a shared mount', true],
  [500, 'unable to apply caps: operation not permitted', true],
  [403, 'authorization denied by plugin policy: SYS_ADMIN', true],
  [500, 'context deadline exceeded', false],
  [500, 'no space left on device', false],
  [404, 'No such image: sha256:0', false],
  [undefined, 'connect EACCES: permission denied', false],
])('the answer %s "%s" of an engine is a refusal: %s', (statusCode, text, isRefusal) => {
  const error = new Error(`(HTTP code ${statusCode}) server error - ${text} `);
  expect(engineRefusal(Object.assign(error, { statusCode }))).toBe(isRefusal ? text : null);
});
