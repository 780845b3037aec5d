// The ability to report what simulated programs tried that the simulator cannot do.

export interface Refusals {
  list(): readonly RefusedCall[];
}

export interface RefusedCall {
  /** One sentence that names the nodes, the feature and the runtimes that support it. */
  readonly text: string;
  /** True if programs usually work without the feature, so that the verdict does not change. */
  readonly isOptional: boolean;
}
