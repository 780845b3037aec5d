// The public types of `status`, `ready` and `clock` requests. They are apart from the code that sends
// these requests, whose declarations need the types of Node.js.

/** By its number, or by its name. */
export type YamlPort = number | string;

/** A GET request to a node. */
export interface NodeRequest {
  /** A path. */
  readonly http: string;
  readonly port?: YamlPort;
}

/** A request that returns a node's time. */
export interface ClockRequest extends NodeRequest {
  /** Where the answer has the time, as `$.now`. */
  readonly value: string;
}

/** A request that returns a node's status. */
export interface StatusRequest extends NodeRequest {
  /** Where the answer has it, as `$.role`; absent: it has none. */
  readonly role?: string;
  readonly leader?: string;
  /** The JSON path of the name of the node's shard. */
  readonly shard?: string;
  /** The JSON path of an object that has the node's role in each shard, by name. */
  readonly shards?: string;
}
