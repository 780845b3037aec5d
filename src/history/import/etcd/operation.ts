// One operation of an operations.json of etcd's robustness tests: a porcupine.Operation whose input
// and output are the types of etcd's tests/robustness/model.

import type {
  EtcdCompare,
  EtcdKeyValue,
  EtcdRange,
  EtcdRequest,
  EtcdResponse,
  EtcdResult,
  EtcdStep,
  EtcdValue,
  LeaseId,
} from '../../etcd-types.ts';
import { parseJsonLine } from '../../jsonl.ts';
import { badInput, type Place } from '../../place.ts';
import { GoStruct } from './go-struct.ts';

export interface EtcdOperation {
  readonly place: Place;
  /** etcd's stream ID: a client takes a new one after each failed write. */
  readonly process: number;
  /** Nanoseconds. */
  readonly call: number;
  readonly return: number;
  readonly request: EtcdRequest;
  /** The error's text where the request failed. */
  readonly response: EtcdResponse | string;
}

/** The field of the request, and of the response, for each type of request. */
const BODIES = {
  range: 'Range',
  txn: 'Txn',
  'lease-grant': 'LeaseGrant',
  'lease-revoke': 'LeaseRevoke',
  compact: 'Compact',
  defragment: 'Defragment',
} as const;

const RANGE_FIELDS = ['Start', 'End', 'Limit', 'KeysOnly'];
/** etcd records a value of this many bytes or more as its hash. */
const HASHED_BYTES = 20;

/** Throws `InputError` for anything that is malformed or that the model does not cover. */
export function parseEtcdOperation(text: string, place: Place): EtcdOperation {
  const exact = text.replace(/("LeaseID"\s*:\s*)(-?\d+)(?=\s*[,}])/g, '$1"$2"');
  const operation = new GoStruct(parseJsonLine(exact, place), '', place);
  operation.require('ClientId', 'Input', 'Call', 'Output', 'Return');
  const request = requestOf(operation.struct('Input'));
  const output = operation.struct('Output');
  const call = operation.integer('Call');
  const returned = operation.integer('Return');
  if (returned < call) throw badInput(place, `Return ${returned} is before Call ${call}`);
  return {
    place,
    process: operation.integer('ClientId'),
    call,
    return: returned,
    request,
    response: output.text('Error') || responseOf(output, request),
  };
}

function requestOf(input: GoStruct): EtcdRequest {
  const body = (name: string, ...fields: readonly string[]): GoStruct =>
    input
      .only('Type', name)
      .require(name)
      .struct(name)
      .only(...fields);
  switch (input.require('Type').text('Type')) {
    case 'range': {
      const range = body('Range', ...RANGE_FIELDS, 'Revision');
      const revision = Math.max(0, range.integer('Revision'));
      return { type: 'range', range: rangeOf(range), revision };
    }
    case 'txn': {
      const txn = body('Txn', 'Conditions', 'OperationsOnSuccess', 'OperationsOnFailure');
      return {
        type: 'txn',
        compares: txn.list('Conditions').map(compareOf),
        onSuccess: txn.list('OperationsOnSuccess').map(stepOf),
        onFailure: txn.list('OperationsOnFailure').map(stepOf),
      };
    }
    case 'leaseGrant':
      return { type: 'lease-grant', lease: leaseOf(body('LeaseGrant', 'LeaseID')) };
    case 'leaseRevoke':
      return { type: 'lease-revoke', lease: leaseOf(body('LeaseRevoke', 'LeaseID')) };
    case 'compact':
      return { type: 'compact', revision: body('Compact', 'Revision').integer('Revision') };
    case 'defragment':
      body('Defragment');
      return { type: 'defragment' };
    default:
      throw input.unsupported('Type');
  }
}

function rangeOf(range: GoStruct): EtcdRange {
  return {
    start: range.text('Start'),
    end: range.text('End'),
    limit: Math.max(0, range.integer('Limit')),
    keysOnly: range.flag('KeysOnly'),
  };
}

function compareOf(condition: GoStruct): EtcdCompare {
  const key = condition.only('Key', 'ExpectedRevision', 'ExpectedVersion').text('Key');
  const version = condition.integer('ExpectedVersion');
  if (version > 0) return { key, field: 'version', equals: version };
  return { key, field: 'modRevision', equals: condition.integer('ExpectedRevision') };
}

function stepOf(step: GoStruct): EtcdStep {
  switch (step.only('Type', 'Range', 'Put', 'Delete').require('Type').text('Type')) {
    case 'range-operation':
      return { type: 'range', range: rangeOf(step.struct('Range').only(...RANGE_FIELDS)) };
    case 'put-operation': {
      const put = step.struct('Put').only('Key', 'Value', 'LeaseID').require('Key');
      return { type: 'put', key: put.text('Key'), value: valueIn(put), lease: leaseOf(put) };
    }
    case 'delete-operation':
      return { type: 'delete', key: step.struct('Delete').only('Key').require('Key').text('Key') };
    default:
      throw step.unsupported('Type');
  }
}

function leaseOf(struct: GoStruct): LeaseId | null {
  const id = struct.digits('LeaseID');
  return id === '0' ? null : id;
}

/** The puts of a transaction are recorded unhashed, and reads of the same values hashed. */
export function valueIn(struct: GoStruct): EtcdValue {
  const value = struct.struct('Value').only('Value', 'Hash');
  const hash = value.integer('Hash');
  if (hash !== 0) return hash;
  const text = value.text('Value');
  return Buffer.byteLength(text) < HASHED_BYTES ? text : fnv1a(Buffer.from(text));
}

function fnv1a(bytes: Buffer): number {
  return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5) >>> 0;
}

function responseOf(output: GoStruct, { type }: EtcdRequest): EtcdResponse {
  const name = BODIES[type];
  output.only(name, 'Revision', 'ClientError', 'member-id');
  const bare: EtcdResponse = { revision: null, succeeded: true, results: [], refusal: null };
  if (output.text('ClientError') !== '') {
    if (type !== 'range' && type !== 'compact') throw output.unsupported('ClientError');
    return { ...bare, refusal: refusalOf(output) };
  }
  const body = output.require(name).struct(name);
  if (type === 'compact' || type === 'defragment') return bare;
  const revision = output.require('Revision').integer('Revision');
  if (type === 'range') return { ...bare, revision, results: [resultOf(body)] };
  if (type !== 'txn') return { ...bare, revision };
  const results = body.only('Failure', 'Results').list('Results').map(resultOf);
  return { ...bare, revision, succeeded: !body.flag('Failure'), results };
}

function refusalOf(output: GoStruct): EtcdResponse['refusal'] {
  const error = output.text('ClientError');
  if (error.endsWith('required revision has been compacted')) return 'compacted';
  if (error.endsWith('required revision is a future revision')) return 'future';
  throw output.unsupported('ClientError');
}

function resultOf(result: GoStruct): EtcdResult {
  return {
    kvs: result.only('KVs', 'Count', 'Deleted').list('KVs').map(keyValueOf),
    count: result.integer('Count'),
    deleted: result.integer('Deleted'),
  };
}

function keyValueOf(kv: GoStruct): EtcdKeyValue {
  kv.only('Key', 'Value', 'ModRevision', 'Version').require('Key');
  return {
    key: kv.text('Key'),
    value: valueIn(kv),
    modRevision: kv.integer('ModRevision'),
    version: kv.has('Version') ? kv.integer('Version') : null,
  };
}
