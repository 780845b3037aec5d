// What flows through the pipeline, and what its nodes tell each other of it.

import type { Json } from '../../src/base/json.ts';

/** An element of a queue. */
export type Item = {
  /** In the order in which the source took them in, from 1 on. */
  readonly place: number;
  readonly key: string;
  readonly value: Json;
};

/** What the source tells everybody, over and over. */
export type Run = {
  readonly type: 'run';
  /** Begins anew with each recovery. */
  readonly generation: number;
  /** The checkpoint that this generation began from; 0 for none. */
  readonly base: number;
  /** The latest checkpoint that everybody has. */
  readonly completed: number;
};

/** What a node answers. */
export type Running = {
  readonly type: 'running';
  readonly generation: number;
  /** It has restarted since this generation began, and lost its place in the stream. */
  readonly isLost: boolean;
  /** The latest checkpoint that is on its disk. */
  readonly saved: number;
};
