// The files in /dev.

import { SIMULATED_ASSERTION_FILE } from '../../../../observation/assertion-output.ts';
import type { Kernel } from '../kernel.ts';

export interface CharacterDevice {
  read(length: number): Uint8Array;
  /** By default, written bytes are discarded. */
  write?(bytes: Uint8Array): void;
}

export function createDevices(kernel: Kernel): Map<string, CharacterDevice> {
  const next = kernel.random('/dev/urandom');
  const empty: CharacterDevice = { read: () => new Uint8Array() };
  const random: CharacterDevice = { read: (length) => new Uint8Array(length).map(() => next()) };
  const devices = new Map<string, CharacterDevice>([
    ['/dev/null', empty],
    ['/dev/zero', { read: (length) => new Uint8Array(length) }],
    ['/dev/random', random],
    ['/dev/urandom', random],
    [SIMULATED_ASSERTION_FILE, { ...empty, write: (bytes) => kernel.output('assertions', bytes) }],
  ]);
  for (const [fd, name] of (['stdin', 'stdout', 'stderr'] as const).entries()) {
    const device: CharacterDevice =
      name === 'stdin' ? empty : { ...empty, write: (bytes) => kernel.output(name, bytes) };
    for (const path of [`/dev/${name}`, `/dev/fd/${fd}`, `/proc/self/fd/${fd}`])
      devices.set(path, device);
  }
  return devices;
}
