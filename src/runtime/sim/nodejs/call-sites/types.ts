// What a worker adds to the commands of its devices while call sites are recorded.

/** A position in a script as it runs. Lines and columns count from 1. */
export type Frame = readonly [script: string, line: number, column: number];

export interface Caller {
  /** The user's frames, innermost first. */
  readonly frames: readonly Frame[];
  /** The read that led to the call. Both sides count the `data` events of accepted sockets from 0. */
  readonly read: number | undefined;
}

export interface Attribution {
  readonly caller?: Caller;
  /** The `sourceMappingURL` of each script that appears for the first time. */
  readonly maps?: readonly (readonly [script: string, link: string])[];
}

export function isPackageFile(path: string): boolean {
  return /[\\/]node_modules[\\/]/.test(path);
}
