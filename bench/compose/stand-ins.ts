// Replaces the services of a Compose file with shell scripts that log when they start and are ready.
// Only the fields that order a start are kept, so nothing of the file itself is executed.

import { parse, stringify } from 'yaml';

interface Service {
  readonly image?: string;
  readonly profiles?: readonly string[];
  readonly restart?: string;
  readonly depends_on?: readonly string[] | Readonly<Record<string, { condition?: string }>>;
  readonly healthcheck?: { readonly interval?: string; readonly start_interval?: string };
}

export interface StandIns {
  readonly yaml: string;
  readonly services: readonly string[];
  /** Each service that must be ready before another one starts. */
  readonly waits: readonly { readonly service: string; readonly on: string }[];
}

const DATABASE = /(^|\/)(postgres|mysql|mariadb|mongo)(:|$)/;
const UNDER_FIVE_SECONDS = /^([0-4](\.\d+)?s|\d+ms)$/;

export function standInsFor(text: string, image: string): StandIns {
  const declared: Record<string, Service> = parse(text, { merge: true }).services;
  const active = Object.entries(declared).filter(([, { profiles }]) => profiles === undefined);
  const waits = active.flatMap(([service, { depends_on = {} }]) =>
    Object.entries(depends_on)
      .map(([on, { condition = 'service_started' }]) => ({ service, on, condition }))
      .filter(({ condition }) => condition !== 'service_started'),
  );
  const services = active.map(([name, service]) => {
    const conditions = waits.filter(({ on }) => on === name).map(({ condition }) => condition);
    const job = conditions.includes('service_completed_successfully');
    const { depends_on, restart, healthcheck } = service;
    const isChecked = healthcheck !== undefined || conditions.includes('service_healthy');
    const fields = {
      ...{ image, depends_on, restart, 'x-ordeal': { job } },
      entrypoint: ['/bin/sh', '-c', scriptOf(name, service, job)],
      ...(isChecked && { healthcheck: { ...healthcheck, test: 'test -e /tmp/up' } }),
    };
    return [name, fields];
  });
  const yaml = stringify({ services: Object.fromEntries(services) });
  return { yaml, services: active.map(([name]) => name), waits };
}

/** A database passes its check 3 s before it is ready, unless Docker would check it that early. */
function scriptOf(name: string, { image = '', healthcheck }: Service, isJob: boolean): string {
  const log = (event: string): string => `date '+event ${name} ${event} %s%3N'`;
  const intervals = [healthcheck?.interval, healthcheck?.start_interval];
  const isCheckedEarly = intervals.some((each = '') => UNDER_FIVE_SECONDS.test(each));
  const work = DATABASE.test(image) && !isCheckedEarly ? ': > /tmp/up; sleep 3' : 'sleep 0.5';
  const end = isJob ? 'exit' : 'exec sleep infinity';
  return [log('started'), work, log('ready'), ': > /tmp/up', end].join('; ');
}
