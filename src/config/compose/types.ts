// A Compose file as it was understood.

import type { Dependency, ServerProcess } from '../../runtime/implementation.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';

export interface ComposeProject {
  /** What it is called; null: as its folder. */
  readonly name: string | null;
  readonly services: ReadonlyMap<string, ComposeService>;
  /** What of the file is not done, with its place and why: `docker-compose.yml:7:5: …`. */
  readonly notes: readonly string[];
  /** The IPv4 subnets of its networks' `ipam`. */
  readonly subnets?: readonly string[];
}

/** What a config says about a project, besides naming its files. */
export interface ProjectChoices {
  /** The config file's folder. It is the top of the project if it contains the Compose file. */
  readonly root?: string;
  /** Services to leave out, together with every dependency on them. */
  readonly without?: readonly string[];
}

export interface ComposeService {
  readonly name: string;
  /** For complaints. */
  readonly at: LocatedValue;
  readonly replicas: number;
  readonly process: ServerProcess;
  /** Where it listens, as far as the file, its Dockerfile or its image's name tell. */
  readonly ports: readonly number[];
  readonly hostname?: string;
  readonly aliases: readonly string[];
  /** Its `ipv4_address` in each network that has one. */
  readonly fixedAddresses?: readonly string[];
  readonly after: readonly ServiceDependency[];
}

export interface ServiceDependency {
  readonly service: string;
  /** Otherwise it may be left out. */
  readonly isNeeded: boolean;
  readonly until: Dependency['until'];
}

/** What the services of a file are read with. */
export interface ComposeContext {
  /** The absolute path of the folder that the file's paths start from. */
  readonly folder: string;
  /** Of this machine, by name; what is passed on without a value. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Takes down something that is not done. */
  readonly note: (at: LocatedValue, text: string) => void;
  /** Files of the top-level `secrets` and `configs`, by name. */
  readonly files: Readonly<Record<'secrets' | 'configs', ReadonlyMap<string, string>>>;
  /** Names of the top-level `volumes`. */
  readonly volumes: ReadonlySet<string>;
}
