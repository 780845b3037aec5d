// Requests, responses and the store of etcd, each as one line of an explanation.

import type {
  EtcdKeyValue,
  EtcdRange,
  EtcdRequest,
  EtcdResponse,
  EtcdResult,
  EtcdStep,
  EtcdValue,
} from '../../src/history/etcd-types.ts';
import type { Exchange } from './exchanges.ts';
import type { Store } from './store.ts';

export function describeExchange({ request, response }: Exchange): string {
  const asked = requestText(request);
  return response === undefined ? asked : `${asked} → ${responseText(request, response)}`;
}

export function describeStore({ revision, compacted, entries }: Store): string {
  const compaction = compacted < 0 ? '' : `, compacted at ${compacted}`;
  return `revision ${revision}${compaction} {${entries.map(keyValueText).join(', ')}}`;
}

function requestText(request: EtcdRequest): string {
  switch (request.type) {
    case 'range':
      return rangeText(request.range) + (request.revision > 0 ? ` at ${request.revision}` : '');
    case 'txn': {
      const { compares, onSuccess, onFailure } = request;
      if (compares.length === 0) return stepsText(onSuccess);
      const tests = compares.map(({ key, field, equals }) => `${field}(${quote(key)}) = ${equals}`);
      const otherwise = onFailure.length === 0 ? '' : ` else ${stepsText(onFailure)}`;
      return `if ${tests.join(' and ')} then ${stepsText(onSuccess)}${otherwise}`;
    }
    case 'lease-grant':
    case 'lease-revoke':
      return request.lease === null ? request.type : `${request.type} ${request.lease}`;
    case 'compact':
      return `compact ${request.revision}`;
    case 'defragment':
      return 'defragment';
  }
}

function stepsText(steps: readonly EtcdStep[]): string {
  return steps.map(stepText).join('; ') || 'nothing';
}

function stepText(step: EtcdStep): string {
  if (step.type === 'range') return rangeText(step.range);
  if (step.type === 'delete') return `delete ${quote(step.key)}`;
  const lease = step.lease === null ? '' : ` with lease ${step.lease}`;
  return `put ${quote(step.key)} ${valueText(step.value)}${lease}`;
}

function rangeText({ start, end, limit, keysOnly }: EtcdRange): string {
  const keys = end === '' ? `get ${quote(start)}` : `range ${quote(start)}..${quote(end)}`;
  return `${keys}${limit > 0 ? ` limit ${limit}` : ''}${keysOnly ? ' keys only' : ''}`;
}

function responseText(request: EtcdRequest, response: EtcdResponse): string {
  const { revision, succeeded, results, refusal } = response;
  if (refusal !== null) return `${refusal} revision`;
  if (revision === null) return 'ok';
  const steps = request.type === 'txn' ? request[succeeded ? 'onSuccess' : 'onFailure'] : [request];
  const texts = results.flatMap((result, at) => resultText(steps[at]?.type, result));
  return [`revision ${revision}`, ...(succeeded ? [] : ['compare failed']), ...texts].join(', ');
}

function resultText(type: string | undefined, { kvs, count, deleted }: EtcdResult): string[] {
  if (type === 'put') return [];
  if (type === 'delete') return [`deleted ${deleted}`];
  return [`{${kvs.map(keyValueText).join(', ')}}${count === kvs.length ? '' : ` of ${count}`}`];
}

function keyValueText({ key, value, modRevision, version }: EtcdKeyValue): string {
  return `${quote(key)}: ${valueText(value)} @${modRevision}${version === null ? '' : ` v${version}`}`;
}

function valueText(value: EtcdValue): string {
  return typeof value === 'number' ? `hash ${value}` : quote(value);
}

function quote(text: string): string {
  return JSON.stringify(text);
}
