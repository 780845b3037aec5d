// Keeps a service that only looks like a job, such as an interactive `psql`, from blocking the start.

import { withSettings } from '../service/container.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { lifetimeOf } from './jobs.ts';

/** A job that is declared or awaited is known to exit, so it keeps `tty` and `stdin_open`. */
export function withClosedJobInput(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): readonly ComposeService[] {
  const awaited = services
    .flatMap(({ after }) => after)
    .flatMap(({ service, until }) => (until === 'completed' ? service : []));
  return services.map((service) => {
    const { name, at, job, process } = service;
    if (!process.container?.hasTerminal && !process.container?.hasOpenStdin) return service;
    if (job !== null || awaited.includes(name) || lifetimeOf(service, services) !== 'job')
      return service;
    findings.note(
      at,
      `tty and stdin_open are ignored: ${name} looks like a job, and must not wait for input; set x-ordeal.job to apply them`,
    );
    return withSettings(service, { hasTerminal: false, hasOpenStdin: false });
  });
}
