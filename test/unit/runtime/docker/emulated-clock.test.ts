// The clock of an emulated node is unavailable.

import { expect, it } from 'vitest';
import { emulatedClock } from '../../../../src/runtime/docker/clocks/emulated-clock.ts';

const refusal = (platform: string) =>
  `the clock of db cannot be set: its platform is ${platform}, and the engine's is arm64`;

it.each([
  { platform: 'linux/amd64', image: 'arm64', reason: refusal('linux/amd64') },
  { image: 'amd64', reason: refusal('amd64') },
  { platform: 'linux/arm64/v8', image: 'amd64' },
  { image: 'arm64' },
])(
  'on arm64, with platform $platform and a local $image image',
  async ({ platform, image, reason }) => {
    const docker = { getImage: () => ({ inspect: async () => ({ Architecture: image }) }) };
    const processes = [{ sources: [{ kind: 'image', name: 'db' }], container: { platform } }];
    const deployment = { nodes: ['db'], versionsOf: () => [{ processes }] };
    expect((await emulatedClock({ architecture: 'arm64', docker }, deployment))?.reason).toBe(
      reason,
    );
  },
);
