// Requests to etcd and its responses, as the values of a history's events.

/** One key where `end` is empty; otherwise [start, end), and `end` "\0" is the end of all keys. */
export type EtcdRange = {
  readonly start: string;
  readonly end: string;
  /** 0: no limit. */
  readonly limit: number;
  readonly keysOnly: boolean;
};

/** A short value itself, or the hash of a long one. */
export type EtcdValue = string | number;

/** A lease ID has 64 bits, so it is kept as decimal digits. */
export type LeaseId = string;

export type EtcdStep =
  | { readonly type: 'range'; readonly range: EtcdRange }
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: EtcdValue;
      readonly lease: LeaseId | null;
    }
  | { readonly type: 'delete'; readonly key: string };

/** Both fields are 0 for a key that does not exist. */
export type EtcdCompare = {
  readonly key: string;
  readonly field: 'version' | 'modRevision';
  readonly equals: number;
};

/** A single put or delete is a transaction without compares. */
export type EtcdTxn = {
  readonly type: 'txn';
  readonly compares: readonly EtcdCompare[];
  readonly onSuccess: readonly EtcdStep[];
  readonly onFailure: readonly EtcdStep[];
};

export type EtcdRequest =
  /** Revision 0 is the current one. */
  | { readonly type: 'range'; readonly range: EtcdRange; readonly revision: number }
  | EtcdTxn
  /** The ID is null where a grant failed. */
  | { readonly type: 'lease-grant'; readonly lease: LeaseId | null }
  | { readonly type: 'lease-revoke'; readonly lease: LeaseId | null }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'defragment' };

export type EtcdKeyValue = {
  readonly key: string;
  readonly value: EtcdValue;
  readonly modRevision: number;
  /** Null in reports that do not record versions. */
  readonly version: number | null;
};

/** The result of a range, or of one step of a transaction. */
export type EtcdResult = {
  readonly kvs: readonly EtcdKeyValue[];
  /** Keys in the range, whatever the limit is. */
  readonly count: number;
  readonly deleted: number;
};

export type EtcdResponse = {
  /** The store's revision after the request. Null for refusals, compaction and defragmentation. */
  readonly revision: number | null;
  /** False where a compare of a transaction failed. */
  readonly succeeded: boolean;
  readonly results: readonly EtcdResult[];
  /** Why etcd rejected the revision that the request named. */
  readonly refusal: 'compacted' | 'future' | null;
};

/** True for a request that cannot change the store. */
export function isReadOnly(request: EtcdRequest): boolean {
  if (request.type !== 'txn') return request.type === 'range' || request.type === 'defragment';
  return [...request.onSuccess, ...request.onFailure].every(({ type }) => type === 'range');
}

/** A put, or a delete if the value is null. */
export interface EtcdChange {
  readonly key: string;
  readonly value: EtcdValue | null;
  readonly revision: number;
}

export interface EtcdWatchEvent extends EtcdChange {
  readonly isCreate: boolean;
  /** Null if it was not requested, was compacted or does not exist. */
  readonly previous: Omit<EtcdChange, 'key'> | null;
}

export interface EtcdWatch {
  /** The file and line. */
  readonly source: string;
  readonly key: string;
  readonly isPrefix: boolean;
  /** The first revision to deliver; 0 starts after the current one. */
  readonly revision: number;
  readonly responses: readonly {
    readonly events: readonly EtcdWatchEvent[];
    /** The revision of a progress notification. */
    readonly progress: number | null;
  }[];
}
