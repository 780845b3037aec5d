// Cluster DNS: the A records of Services and of their pods, over UDP.

import { createSocket } from 'node:dgram';
import type { Api, ApiObject } from './api.ts';

const NAME = /^(?:([^.]+)\.)?([^.]+)\.([^.]+)\.svc\.cluster\.local$/;
const HEADER_BYTES = 12;
const TYPE_A = 1;
/** A pointer to the question's name, type A, class IN, a lifetime of 1 s, and a length of 4. */
const RECORD_START = [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 1, 0, 4];

interface Service extends ApiObject {
  readonly spec: { readonly clusterIP?: string };
}

interface EndpointSlice extends ApiObject {
  readonly endpoints?: readonly {
    readonly addresses: readonly string[];
    readonly conditions: { readonly ready?: boolean };
    readonly hostname?: string;
  }[];
}

export function serveDns(api: Api, address: string): void {
  const services = api.watch<Service>('/api/v1/services');
  const slices = api.watch<EndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices');

  /** As in CoreDNS, a pod that is not ready has no record, unless its Service publishes it. */
  function addressesOf(name: string): readonly string[] {
    const [, pod, service, namespace] = NAME.exec(name) ?? [];
    const clusterIP = [...services.values()].find(
      ({ metadata }) => metadata.name === service && metadata.namespace === namespace,
    )?.spec.clusterIP;
    if (clusterIP === undefined) return [];
    if (clusterIP !== 'None' && pod === undefined) return [clusterIP];
    return [...slices.values()]
      .filter(({ metadata }) => metadata.namespace === namespace)
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .filter(({ conditions }) => conditions.ready !== false)
      .filter(({ hostname }) => pod === undefined || hostname === pod)
      .flatMap(({ addresses }) => addresses);
  }

  const socket = createSocket('udp4', (query, from) => {
    const reply = replyTo(query, addressesOf);
    if (reply !== null) socket.send(reply, from.port, from.address, () => undefined);
  });
  socket.bind(53, address);
}

/** Null for a truncated query. */
function replyTo(query: Buffer, addressesOf: (name: string) => readonly string[]): Buffer | null {
  const labels: string[] = [];
  let at = HEADER_BYTES;
  for (let length = query[at]; length; length = query[at]) {
    labels.push(query.toString('latin1', at + 1, at + 1 + length));
    at += 1 + length;
  }
  const end = at + 5;
  if (end > query.length) return null;
  const known = addressesOf(labels.join('.').toLowerCase());
  const answers = query.readUInt16BE(at + 1) === TYPE_A ? known : [];
  // An authoritative response, with NXDOMAIN for an unknown name.
  const flags = [0x85, known.length > 0 ? 0x80 : 0x83];
  return Buffer.from([
    ...[...query.subarray(0, 2), ...flags, 0, 1, 0, answers.length, 0, 0, 0, 0],
    ...query.subarray(HEADER_BYTES, end),
    ...answers.flatMap((address) => [...RECORD_START, ...address.split('.').map(Number)]),
  ]);
}
