// The values in a history of the `streams` workload. An incarnation is a stream from one creation to
// its deletion. Each has a unique number and its own subject, so no other one accepts its messages.

export type Publication = { readonly incarnation: number; readonly element: number };

export type Message = Publication & { readonly sequence: number };

/** The state of one replica. Messages vary in length, so `bytes` serves as a weak checksum. */
export type Replica = {
  readonly incarnation: number;
  readonly last: number;
  readonly count: number;
  readonly bytes: number;
};

export type Placement = {
  readonly name: string;
  /** Null if the cluster reports that the stream does not exist. */
  readonly leader: Replica | null;
  /** The configured number of replicas. */
  readonly size: number;
  /** By node. */
  readonly replicas: Readonly<Record<string, Replica>>;
};

/** The final state of a stream, with the leader's messages. */
export type AuditedStream = Placement & { readonly messages: readonly Message[] };

/** The error code of a delete that found no stream. */
export const NOT_FOUND = 'not-found';
