// A Compose file as it was understood.

import type {
  Dependency,
  HealthTiming,
  PublishedPort,
  RestartPolicy,
  ServerProcess,
} from '../../runtime/implementation.ts';
import type { UsedVariable } from '../../system/variables.ts';
import type { FilePath, LocatedFile } from '../../yaml/located-file.ts';
import type { ComposeValue, Environment } from './files/compose-value.ts';
import type { Findings } from './files/findings.ts';
import type { ProjectFiles } from './files/project-file.ts';

export interface ComposeProject {
  /** What it is called; null: as its folder. */
  readonly name: string | null;
  readonly services: ReadonlyMap<string, ComposeService>;
  /** What of the file is not done, with its place and why: `docker-compose.yml:7:5: …`. */
  readonly notes: readonly string[];
  /** The variables that come from the shell, or may be secrets. */
  readonly variables: readonly UsedVariable[];
  /** The host names of the services that are not started. */
  readonly absentHosts?: readonly string[];
  /** The reason why each of those services is not started. */
  readonly excluded?: ReadonlyMap<string, string>;
  /** The IPv4 subnets that hold the fixed addresses of its services. */
  readonly subnets?: readonly string[];
}

/** What a config says about a project, besides naming its files. */
export interface ProjectChoices {
  /** The config file's folder. It is the top of the project if it contains the Compose file. */
  readonly root?: string;
  /** Services to leave out, together with every dependency on them. */
  readonly without?: readonly string[];
  /** Services that may join later. They are read even if their profiles are not active. */
  readonly spares?: readonly string[];
  /** The position of a version's overrides in the config file. */
  readonly version?: { readonly file: LocatedFile; readonly path: FilePath };
}

export interface ComposeService {
  readonly name: string;
  /** For complaints. */
  readonly at: ComposeValue;
  readonly replicas: number;
  readonly process: ServerProcess;
  /** Where it listens, as far as the file, its Dockerfile or its image's name tell. */
  readonly ports: readonly number[];
  /** Set only in a project whose services use a name for the host. */
  readonly publishedPorts?: readonly PublishedPort[];
  readonly hostname?: string;
  readonly aliases: readonly string[];
  /** Further aliases of each replica, such as `shop-db-1`. */
  readonly replicaAliases?: readonly (readonly string[])[];
  /** Its `ipv4_address` in each network that has one. */
  readonly fixedAddresses?: readonly string[];
  /** The mount targets of its secrets and configs. */
  readonly grantedTargets: readonly string[];
  readonly restartPolicy: RestartPolicy | null;
  readonly healthTiming: Partial<HealthTiming>;
  readonly job: JobSettings | null;
  readonly after: readonly ServiceDependency[];
}

/** What a service declares in `x-ordeal`. */
export interface JobSettings {
  readonly isJob: boolean;
  readonly timeoutMs?: number;
}

export interface ServiceDependency {
  readonly service: string;
  /** Otherwise it may be left out. */
  readonly isNeeded: boolean;
  readonly until: Dependency['until'];
}

/** What the services of a file are read with. */
export interface ComposeContext {
  /** The merged content of all files. */
  readonly tree: ComposeValue;
  /** The variables of the shell and of `.env`. */
  readonly environment: Environment;
  readonly files: ProjectFiles;
  readonly findings: Findings;
}
