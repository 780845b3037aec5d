// Where a system is defined, so that a simulated process can load its client and hooks.

/** All fields are structured-cloneable. They may contain secrets, and are never stored. */
export interface SystemOrigin {
  /** The name in the definition. A registry may list the system under another one. */
  readonly name: string;
  readonly module: { readonly suite: string } | ConfigModule;
  /** The environment variables and the working directory with which the definition was loaded. */
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** Whether `status` runs a function of the definition. Otherwise it only probes a port. */
  readonly hasStatus: boolean;
  /** Whether its client or its requests connect with TLS. */
  readonly usesTls?: boolean | undefined;
  /** Present if the client is an external program. */
  readonly clientProgram?: string | undefined;
}

export interface ConfigModule {
  readonly path: string;
  readonly text: string;
  /** Compose files that are merged into `path`. */
  readonly overrides: readonly string[];
  /** The JavaScript that the user's modules were compiled to. */
  readonly compiled: ReadonlyMap<string, string>;
}
