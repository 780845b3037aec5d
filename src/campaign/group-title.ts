// The name under which reports show a group of failures.

interface Group {
  /** The system, a space, and the signature. */
  readonly signature: string;
  readonly id?: string;
}

/** The system and the id, such as `raft-kv stale-read`, or else the signature. */
export function titleOfGroup({ signature, id }: Group): string {
  return id === undefined ? signature : `${signature.split(' ', 1)[0]} ${id}`;
}
