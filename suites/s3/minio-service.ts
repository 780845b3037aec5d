// Reads the port, the drives and the login of a MinIO service.

import type { ServiceLogin, ServicePart, ServiceView } from 'ordeal';

const DEFAULT_LOGIN = 'minioadmin';

export function describeMinio(service: ServiceView): ServicePart {
  const { script, image, publisher } = service;
  const [, operands] = /(?:^|\s)server\s((?:\\\n|[^\n;&|>])*)/.exec(script) ?? [];
  if (operands === undefined && /\b(mc|mcli|minio-client)\b/.test(`${image} ${script}`))
    return { kind: 'tool' };
  if (/sidekick/.test(`${image} ${service.program}`)) return { kind: 'proxy' };
  const drives = (service.variable('MINIO_VOLUMES') ?? operands ?? '')
    .replace(/(--(certs-dir|config|config-dir|log-dir)|-[SC])\s+\S+/g, '')
    .split(/[\s"']+/)
    .filter((word) => /^(https?:\/)?\//.test(word))
    .flatMap(expand);
  const paths = drives.flatMap((drive) => {
    const [, host, path = ''] = /^(?:https?:\/\/([^:/]+)[^/]*)?(\/.*)$/.exec(drive) ?? [];
    return path && (host === undefined || service.hosts.includes(host)) ? path : [];
  });
  const address =
    service.flag('--address') ?? service.variable('MINIO_ADDRESS', 'MINIO_API_PORT_NUMBER');
  return {
    variant: 'minio',
    isClustered:
      drives.some((drive) => drive.startsWith('http')) ||
      service.variable('MINIO_DISTRIBUTED_NODES') !== undefined,
    ports: [address?.split(':').at(-1)],
    dataDirectories:
      paths.length === 0 && publisher.startsWith('bitnami') ? ['/bitnami/minio/data'] : paths,
  };
}

/** Each URL with a range is a server pool. */
export function poolsOf(service: ServiceView): number {
  const operands = service.variable('MINIO_VOLUMES') ?? service.script;
  return new Set(operands.match(/https?:\/\/\S*\{\d+\.\.\.\d+\}/g)).size;
}

/** Expands the ranges in an operand such as `http://minio{1...4}/data{01...12}`. */
function expand(pattern: string): readonly string[] {
  const [range, first = '', last] = /\{(\d{1,3})\.\.\.(\d{1,3})\}/.exec(pattern) ?? [];
  if (range === undefined) return [pattern];
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) =>
    expand(pattern.replace(range, String(Number(first) + index).padStart(first.length, '0'))),
  ).flat();
}

export function minioLogin(service: ServiceView, chosen?: string): ServiceLogin {
  if (describeMinio(service).kind !== undefined) return {};
  const user = service.variable('MINIO_ROOT_USER', 'MINIO_ACCESS_KEY') ?? DEFAULT_LOGIN;
  const password = service.variable('MINIO_ROOT_PASSWORD', 'MINIO_SECRET_KEY') ?? DEFAULT_LOGIN;
  const region = service.variable('MINIO_SITE_REGION', 'MINIO_REGION', 'MINIO_REGION_NAME');
  return { ...((chosen ?? user) === user && { user, password }), ...(region && { region }) };
}
