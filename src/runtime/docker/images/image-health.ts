// Reads from an image's configuration how to find out that its server has started.

import type { HealthTiming } from '../../implementation.ts';

export interface ImageHealth {
  /** That of its `HEALTHCHECK`; empty if it has none. */
  readonly command: readonly string[];
  readonly timing: Partial<HealthTiming>;
  /** True for the official postgres, mysql, mariadb and mongo images, and those built on them. */
  readonly hasTemporaryServer: boolean;
}

/** Durations are in nanoseconds. */
interface EngineHealthcheck {
  readonly Test?: readonly string[] | undefined;
  readonly Interval?: number | undefined;
  readonly Timeout?: number | undefined;
  readonly StartPeriod?: number | undefined;
  readonly StartInterval?: number | undefined;
  readonly Retries?: number | undefined;
}

interface EngineConfig {
  readonly Healthcheck?: EngineHealthcheck | null | undefined;
  readonly Shell?: readonly string[] | null;
  readonly Entrypoint?: string | readonly string[] | null | undefined;
  readonly Cmd?: readonly string[] | null;
}

const OFFICIAL_DATABASE = /^\S*docker-entrypoint\.sh (postgres|mysqld|mariadbd|mongod)( |$)/;

export function imageHealthOf(config: EngineConfig): ImageHealth {
  const check = config.Healthcheck ?? {};
  const [kind, ...words] = check.Test ?? [];
  const shell = kind === 'CMD-SHELL' ? (config.Shell ?? ['/bin/sh', '-c']) : [];
  return {
    command: kind === 'NONE' ? [] : [...shell, ...words],
    timing: {
      intervalMs: (check.Interval ?? 0) / 1e6,
      timeoutMs: (check.Timeout ?? 0) / 1e6,
      startPeriodMs: (check.StartPeriod ?? 0) / 1e6,
      startIntervalMs: (check.StartInterval ?? 0) / 1e6,
      retries: check.Retries ?? 0,
    },
    hasTemporaryServer: OFFICIAL_DATABASE.test([config.Entrypoint, config.Cmd].flat().join(' ')),
  };
}
