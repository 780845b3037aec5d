// The settings of a service's container.

import type { ContainerSettings, Ulimit } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { sizeOf } from './amounts.ts';
import { hostEntriesOf, readCapabilities, readSecurityOptions, readSysctls } from './isolation.ts';
import { readVolumes } from './mounts.ts';

export function readContainer(service: ComposeValue, context: ComposeContext): ContainerSettings {
  const { findings } = context;
  const field = <T>(name: string, read: (at: ComposeValue) => T): T | undefined => {
    const at = service.field(name);
    return at === null ? undefined : findings.attempt(() => read(at));
  };
  const volumes = field('volumes', () => readVolumes(service, context));
  const workingDir = field('working_dir', (at) => at.text());
  const platform = field('platform', (at) => at.text()) || projectPlatform(context);
  const hasInit = field('init', (at) => at.flag());
  const isReadOnly = field('read_only', (at) => at.flag());
  const hasTerminal = field('tty', (at) => at.flag());
  const hasOpenStdin = field('stdin_open', (at) => at.flag());
  const groups = field('group_add', (at) => at.items().flatMap((group) => group.text() || []));
  const domainName = field('domainname', (at) => at.text());
  const shmBytes = field('shm_size', sizeOf);
  const extraHosts = field('extra_hosts', () => hostEntriesOf(service));
  const sysctls = field('sysctls', () => readSysctls(service, context));
  const securityOptions = field('security_opt', () => readSecurityOptions(service, context));
  return {
    capAdd: field('cap_add', () => readCapabilities(service, context)) ?? [],
    capDrop: field('cap_drop', (at) => at.items().map((name) => name.text())) ?? [],
    ulimits:
      field('ulimits', (at) => findings.each(at.fields(), ([, limit]) => [ulimitOf(limit)])) ?? [],
    tmpfs: { ...volumes?.tmpfs, ...field('tmpfs', tmpfsOf) },
    mounts: volumes?.mounts ?? [],
    ...(workingDir ? { workingDir } : {}),
    ...(platform ? { platform } : {}),
    ...(hasInit ? { hasInit } : {}),
    ...(isReadOnly ? { isReadOnly } : {}),
    ...(hasTerminal ? { hasTerminal } : {}),
    ...(hasOpenStdin ? { hasOpenStdin } : {}),
    ...(groups ? { groups } : {}),
    ...(domainName ? { domainName } : {}),
    ...(shmBytes ? { shmBytes } : {}),
    ...(extraHosts ? { extraHosts } : {}),
    ...(sysctls ? { sysctls } : {}),
    ...(securityOptions ? { securityOptions } : {}),
  };
}

/** Compose also reads the default from `.env`. The Docker runtime applies that of the shell. */
function projectPlatform({ environment }: ComposeContext): string | undefined {
  const platform = environment['DOCKER_DEFAULT_PLATFORM'];
  return platform === process.env['DOCKER_DEFAULT_PLATFORM'] ? undefined : platform;
}

/** Adds settings that depend on the other services. */
export function withSettings(
  service: ComposeService,
  settings: Partial<ContainerSettings>,
): ComposeService {
  const { process } = service;
  if (process.container === undefined) return service;
  return { ...service, process: { ...process, container: { ...process.container, ...settings } } };
}

function tmpfsOf(at: ComposeValue): Readonly<Record<string, string>> {
  return Object.fromEntries(
    at.oneOrMore().map((each) => {
      const [path = '', ...options] = each.text().split(':');
      return [path, options.join(':')];
    }),
  );
}

export function ulimitOf(at: ComposeValue): Ulimit {
  const limit = (name: string) => (at.field(name) ?? at).whole(-1, Number.MAX_SAFE_INTEGER);
  return { name: at.key, soft: limit('soft'), hard: limit('hard') };
}
