// Builds operations in the shape that etcd's robustness tests write.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from './temporary-folder.ts';

const NO_BODY = { LeaseGrant: null, LeaseRevoke: null, Range: null, Txn: null, Compact: null };

export const putStep = (Key, Value, LeaseID = 0) => ({
  Type: 'put-operation',
  Range: { Start: '', End: '', Limit: 0 },
  Put: { Key, Value: { Value }, LeaseID },
  Delete: { Key: '' },
});
export const deleteStep = (Key) => ({ Type: 'delete-operation', Delete: { Key } });
export const getStep = (Start) => ({ Type: 'range-operation', Range: { Start, End: '' } });

export const txn = (Conditions, OperationsOnSuccess, OperationsOnFailure = null) => ({
  Type: 'txn',
  Txn: { Conditions, OperationsOnSuccess, OperationsOnFailure },
});
export const put = (key, value, lease = 0) => txn(null, [putStep(key, value, lease)]);
export const del = (key) => txn(null, [deleteStep(key)]);
export const get = (Start, options = {}) => ({
  Type: 'range',
  Range: { Start, End: '', Limit: 0, Revision: 0, ...options },
});
export const grant = (LeaseID) => ({ Type: 'leaseGrant', LeaseGrant: { LeaseID } });
export const revoke = (LeaseID) => ({ Type: 'leaseRevoke', LeaseRevoke: { LeaseID } });
export const compact = (Revision) => ({ Type: 'compact', Compact: { Revision } });

export const kv = (Key, Value, ModRevision, Version = undefined) => ({
  Key,
  Value: typeof Value === 'number' ? { Hash: Value } : { Value },
  ModRevision,
  Version,
});
export const found = (Revision, KVs = [], Count = KVs.length) => ({
  Revision,
  Range: { KVs, Count },
});
export const done = (Revision, Results = [{}], Failure = false) => ({
  Revision,
  Txn: { Failure, Results },
});
export const granted = (Revision) => ({ Revision, LeaseGrant: { LeaseID: 0 } });
export const revoked = (Revision) => ({ Revision, LeaseRevoke: {} });
export const compacted = { Revision: -1, Compact: {} };
export const timeout = { Error: 'context deadline exceeded' };

/** Rows are [request, response, call, return]; without times they follow one another. */
export function operationsOf(rows) {
  return rows.map(([request, response, Call, Return], at) => ({
    ClientId: at,
    Input: { ...NO_BODY, ...request },
    Call: Call ?? 10 * at + 1,
    Output: { ...NO_BODY, Persisted: false, Error: '', 'member-id': 'a1b2', ...response },
    Return: Return ?? 10 * at + 5,
  }));
}

/** Indented objects, one after another. A bigint is written as a number. */
export function textOf(operations) {
  const marked = (_, value) => (typeof value === 'bigint' ? `int64:${value}` : value);
  return operations
    .map((each) => `${JSON.stringify(each, marked, 2).replace(/"int64:(\d+)"/g, '$1')}\n`)
    .join('');
}

/** A report in which the clients take the rows in turn. */
export function writeReport(rows, clients = [1, 2], folder = temporaryFolder('etcd')) {
  const operations = operationsOf(rows);
  for (const [turn, id] of clients.entries()) {
    mkdirSync(join(folder, `client-${id}`), { recursive: true });
    const own = operations.filter((_, at) => at % clients.length === turn);
    if (own.length > 0) writeFileSync(join(folder, `client-${id}/operations.json`), textOf(own));
  }
  return folder;
}
