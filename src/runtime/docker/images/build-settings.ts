// The settings of a build, as flags of `docker build` and as parameters of the engine's API.

import type { BuildSettings } from '../../implementation.ts';
import type { Engine } from '../engine/engine.ts';

export function buildFlags(settings: BuildSettings = {}): readonly string[] {
  const { extraHosts = [], ulimits = [], shmBytes, isOffline } = settings;
  return [
    ...extraHosts.map((entry) => `--add-host=${entry}`),
    ...ulimits.map(({ name, soft, hard }) => `--ulimit=${name}=${soft}:${hard}`),
    ...(shmBytes ? [`--shm-size=${shmBytes}`] : []),
    ...(isOffline ? ['--network=none'] : []),
  ];
}

export function buildParameters({ isPodman }: Engine, settings: BuildSettings = {}): object {
  const { extraHosts, ulimits, shmBytes, isOffline } = settings;
  // Podman expects JSON lists of the command line's values.
  const limits = ulimits?.map(({ name, soft, hard }) =>
    isPodman ? `${name}=${soft}:${hard}` : { Name: name, Soft: soft, Hard: hard },
  );
  return {
    ...(extraHosts && { extrahosts: isPodman ? JSON.stringify(extraHosts) : extraHosts }),
    ...(limits && { ulimits: JSON.stringify(limits) }),
    ...(shmBytes ? { shmsize: shmBytes } : {}),
    ...(isOffline && { networkmode: 'none' }),
  };
}
