// How a server's facts recognise the services of a Compose file.

/** A Compose service, as the facts of a server see it. */
export interface ServiceView {
  readonly name: string;
  /** The image without registry, namespace and version; for a build, its base image. */
  readonly image: string;
  /** Its entry point and command. */
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly ports: readonly number[];
  readonly replicas: number;
  /** Its command, a line for each variable, and the text of its mounted config files and scripts. */
  readonly settings: string;
}

/** The rules for the services of one server. */
export interface ServiceFacts {
  readonly images: RegExp;
}
