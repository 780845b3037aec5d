// Reads a service's `restart` and `deploy.restart_policy`.

import type { RestartPolicy } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import { checkKeys, NESTED_LEFT_OUT } from './fields.ts';

/** Compose accepts the values of either field in both. */
const CONDITIONS: ReadonlyMap<string, RestartPolicy['when'] | null> = new Map([
  ['', null],
  ['no', null],
  ['none', null],
  // YAML 1.1 tools rewrite an unquoted `no` as `false`.
  ['false', null],
  ['never', null],
  ['always', 'always'],
  ['any', 'always'],
  ['unless-stopped', 'always'],
  ['on-failure', 'on-failure'],
]);
const ATTEMPTS_MAX = 2 ** 31 - 1;

/** Null if the service is never restarted. As in Compose, `deploy` takes precedence. */
export function readRestartPolicy(service: ComposeValue): RestartPolicy | null {
  const restart = service.field('restart');
  const policy = restart === null ? null : readRestart(restart);
  const deployed = service.field('deploy')?.field('restart_policy') ?? null;
  return deployed === null ? policy : readDeployed(deployed);
}

/** Whether the service turns restarts off, instead of leaving them unspecified. */
export function disablesRestart(service: ComposeValue): boolean {
  const field = service.field('restart') ?? service.field('deploy')?.field('restart_policy');
  return field != null && readRestartPolicy(service) === null;
}

function readRestart(at: ComposeValue): RestartPolicy | null {
  const [, attempts] = /^on-failure:(\d+)$/.exec(at.text()) ?? [];
  if (attempts !== undefined) return policyOf('on-failure', Number(attempts));
  return policyOf(conditionOf(at, 'no, always, unless-stopped, on-failure or on-failure:N'), 0);
}

function readDeployed(at: ComposeValue): RestartPolicy | null {
  checkKeys(at, ['condition', 'max_attempts'], NESTED_LEFT_OUT['deploy.restart_policy']);
  const condition = at.field('condition');
  return policyOf(
    condition === null ? 'always' : conditionOf(condition, 'none, on-failure or any'),
    at.field('max_attempts')?.whole(0, ATTEMPTS_MAX) ?? 0,
  );
}

function conditionOf(at: ComposeValue, expected: string): RestartPolicy['when'] | null {
  const when = CONDITIONS.get(at.text());
  if (when === undefined) throw at.invalid(expected);
  return when;
}

/** Docker reads 0 attempts as no limit. */
function policyOf(when: RestartPolicy['when'] | null, attemptsMax: number): RestartPolicy | null {
  if (when === null) return null;
  return attemptsMax === 0 ? { when } : { when, attemptsMax };
}
