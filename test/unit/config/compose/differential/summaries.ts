// Brings a project as Ordeal reads it, and the output of `docker-compose config --format json`,
// into one form, so that they can be compared. Empty values are omitted from both.

import { resolve } from 'node:path';
import type { ComposeProject } from '../../../../../src/config/compose/types.ts';

const CONDITIONS = {
  service_started: 'started',
  service_healthy: 'healthy',
  service_completed_successfully: 'completed',
};

export function summaryOfProject({ services }: ComposeProject, folder: string) {
  const summaries = [...services.values()].map(({ name, at, process, ...service }) => {
    const { mounts, capAdd, extraHosts = [], ...container } = process.container;
    const [source] = process.sources;
    const hasPorts = at.field('ports') !== null || at.field('expose') !== null;
    const summary = {
      source: source.kind === 'image' ? source.name : compact({ ...source, kind: undefined }),
      command: process.args,
      environment: process.env,
      user: process.user,
      healthcheck: process.healthcheck,
      memoryBytes: process.memoryBytes,
      stopSignal: process.stop.signal === 'SIGTERM' ? undefined : process.stop.signal,
      replicas: service.replicas === 1 ? undefined : service.replicas,
      hostname: service.hostname,
      ports: hasPorts ? sorted(service.ports) : [],
      aliases: sorted(service.aliases),
      addresses: sorted(service.fixedAddresses ?? []),
      after: Object.fromEntries(service.after.map((each) => [each.service, each.until])),
      mounts: sorted(
        mounts.map(({ target, volume, path, copyOf, isReadOnly }) =>
          mountLine(target, volume ?? path ?? copyOf, isReadOnly),
        ),
      ),
      files: process.files,
      capAdd: sorted(capAdd),
      extraHosts: sorted(extraHosts),
      ...container,
      // The recordings have no file modes; start-fields.test.ts checks them.
      fileAccess: undefined,
      ulimits: Object.fromEntries(
        container.ulimits.map((each) => [each.name, [each.soft, each.hard]]),
      ),
    };
    return [name, compact(summary)];
  });
  return portable(Object.fromEntries(summaries), folder);
}

export function summaryOfConfig(output: string, folder: string, environment = {}) {
  // The output is a Compose file again, in which each $ is doubled.
  const config = JSON.parse(output.replaceAll('$$', () => '$'));
  const started = Object.entries(config.services).filter(([, service]) => replicasOf(service) > 0);
  const links = started.flatMap(([, { links = [] }]) => links.map((link) => link.split(':')));
  const summaries = started.map(([name, service]) => {
    const { volumes = [], networks = {}, depends_on = {}, environment: variables = {} } = service;
    const granted = grantedOf(service, config, environment);
    const linked = links.filter(([target, alias = target]) => target === name && alias !== name);
    const summary = {
      source: sourceOf(service, config),
      command: service.command,
      entrypoint: service.entrypoint,
      environment: Object.fromEntries(
        Object.entries(variables).filter(([key, value]) => key !== '' && value !== null),
      ),
      user: service.user,
      workingDir: service.working_dir,
      healthcheck: healthcheckOf(service.healthcheck),
      memoryBytes:
        Number(service.deploy?.resources?.limits?.memory ?? service.mem_limit) || undefined,
      stopSignal: service.stop_signal === 'SIGTERM' ? undefined : service.stop_signal,
      replicas: replicasOf(service) === 1 ? undefined : replicasOf(service),
      hostname: service.hostname,
      ports: sorted([
        ...(service.ports ?? [])
          .filter(({ protocol }) => protocol === 'tcp')
          .map(({ target }) => target),
        ...(service.expose ?? []).flatMap(exposedPorts),
      ]),
      aliases: sorted([
        ...Object.values(networks).flatMap((network) => network?.aliases ?? []),
        ...[service.container_name ?? []].flat(),
        ...linked.map(([, alias]) => alias),
      ]),
      addresses: sorted(Object.values(networks).flatMap((network) => network?.ipv4_address ?? [])),
      after: Object.fromEntries(
        started.flatMap(([other]) =>
          other in depends_on ? [[other, CONDITIONS[depends_on[other].condition]]] : [],
        ),
      ),
      mounts: sorted([
        ...volumes
          .filter(({ type }) => type !== 'tmpfs')
          .map((each) => mountLine(each.target, each.source, each.read_only)),
        ...granted
          .filter(({ file }) => file)
          .map(({ target, file }) => mountLine(target, file, true)),
      ]),
      files: Object.fromEntries(
        granted.filter(({ file }) => !file).map(({ target, content }) => [target, content]),
      ),
      tmpfs: Object.fromEntries([
        ...volumes
          .filter(({ type }) => type === 'tmpfs')
          .map(({ target, tmpfs }) => [target, tmpfsOptions(tmpfs)]),
        ...(service.tmpfs ?? []).map((line) => [line.split(':')[0], line.split(':')[1] ?? '']),
      ]),
      capAdd: sorted(service.cap_add ?? []),
      capDrop: service.cap_drop,
      ulimits: Object.fromEntries(
        Object.entries(service.ulimits ?? {}).map(([key, limit]) => [
          key,
          [limit.soft ?? limit, limit.hard ?? limit],
        ]),
      ),
      platform: service.platform,
      hasInit: service.init || undefined,
      isReadOnly: service.read_only || undefined,
      shmBytes: Number(service.shm_size) || undefined,
      extraHosts: sorted((service.extra_hosts ?? []).map((host) => host.replace('=', ':'))),
      sysctls: service.sysctls,
      securityOptions: service.security_opt,
    };
    return [name, compact(summary)];
  });
  return portable(Object.fromEntries(summaries), folder);
}

function replicasOf({ deploy, scale }) {
  return deploy?.replicas ?? scale ?? 1;
}

function sourceOf(service, { services }) {
  const builder = Object.values(services).find(
    ({ image, build }) => build && image && image === service.image,
  );
  const build = service.build ?? builder?.build;
  if (build === undefined) return service.image;
  const { context, dockerfile, args, target } = build;
  return compact({ context, dockerfile: resolve(context, dockerfile), args, target });
}

function healthcheckOf({ disable = false, test: [kind, ...words] = [] } = {}) {
  if (disable || kind === 'NONE' || kind === undefined) return [];
  return kind === 'CMD' ? words : ['/bin/sh', '-c', ...words];
}

function exposedPorts(text) {
  const [first, last = first] = text.split('/')[0].split('-').map(Number);
  return text.endsWith('/udp') ? [] : Array.from({ length: last - first + 1 }, (_, n) => first + n);
}

function grantedOf(service, config, environment) {
  return ['secrets', 'configs'].flatMap((kind) =>
    (service[kind] ?? []).map(({ source, target = source }) => {
      const { file, content, environment: variable } = config[kind][source];
      return {
        target: resolve(kind === 'secrets' ? '/run/secrets' : '/', target),
        file,
        content: content ?? environment[variable],
      };
    }),
  );
}

function tmpfsOptions({ size, mode } = {}) {
  return [size && `size=${size}`, mode && `mode=${mode.toString(8)}`].filter(Boolean).join(',');
}

function mountLine(target, source, isReadOnly) {
  return `${target} from ${source?.replace(/(?<=.)\/$/, '') ?? 'an anonymous volume'}${isReadOnly ? ', read-only' : ''}`;
}

function sorted(values) {
  return [...new Set(values)].sort();
}

function compact(fields) {
  const isEmpty = (value) =>
    value == null || (typeof value === 'object' && Object.keys(value).length === 0);
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)));
}

function portable(summary, folder) {
  return JSON.parse(JSON.stringify(summary).replaceAll(folder, '.'));
}
