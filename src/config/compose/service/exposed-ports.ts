// The ports of a built service that lists none, from the `EXPOSE` instructions of its Dockerfile.
// A run waits until a node listens on its first port, so a wrong port is worse than none.

import type { ServerSource } from '../../../runtime/implementation.ts';
import {
  type ExposedPort,
  readDockerfile,
  readStages,
} from '../../../runtime/sim/nodejs/recognize/dockerfile.ts';
import { lifetimeOf } from '../recognize/jobs.ts';
import { isStore } from '../recognize/service-kinds.ts';
import { wordsOf } from '../recognize/service-view.ts';
import type { ComposeContext, ComposeService } from '../types.ts';

type Build = Extract<ServerSource, { readonly kind: 'build' }>;

/** The inspector of Node.js, which listens only with `--inspect` and serves no clients. */
const INSPECTOR_PORT = 9229;

/** The ports of the last stage of a Dockerfile, including those that it inherits. */
export function exposedBy(dockerfile: string): readonly number[] {
  return numbersOf(readDockerfile({ kind: 'build', dockerfile }).exposed);
}

/** The ports of the stage that is built. Empty if all come from variables: see `withGuessedPorts`. */
export function imagePorts(build: Build): readonly number[] {
  const { exposed } = readDockerfile(build);
  return exposed.some(isLiteral) ? numbersOf(exposed) : [];
}

/** Gives ports, with a note, to the services for which the Dockerfile has only weaker evidence. */
export function withGuessedPorts(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): readonly ComposeService[] {
  return services.map((service) => {
    const { name, at } = service;
    if (service.ports.length > 0 || at.field('expose') !== null) return service;
    const ports = findings.attempt(() => numbersOf(guessPorts(service, services))) ?? [];
    if (ports.length === 0) return service;
    findings.note(
      at,
      `${name} is assumed to listen on port ${ports[0]}, which its Dockerfile mentions; otherwise set expose to its ports, or to []`,
    );
    return { ...service, ports };
  });
}

function guessPorts(
  service: ComposeService,
  services: readonly ComposeService[],
): readonly ExposedPort[] {
  const build = buildOf(service);
  if (build === undefined) return [];
  const { built, all } = readStages(build);
  const listening = services.filter(({ ports }) => ports.length > 0);
  // A port would turn a job into a server, and the run would not wait for its end.
  const mayServe = wordsOf(service).length === 0 && lifetimeOf(service, services) !== 'job';
  // Workers share such images too, so a variable counts only if clients have no other application.
  if (built.exposed.length > 0 && listening.every(isStore) && mayServe) {
    return built.exposed.map(({ port, variable = '' }) => ({
      port: Number(service.process.env[variable]) || port,
      variable,
    }));
  }
  // Often only a development stage has EXPOSE. The stage of another service is not evidence.
  const taken = listening.flatMap((other) => {
    const source = buildOf(other);
    return source?.dockerfile === build.dockerfile ? imagePorts(source) : [];
  });
  const excluded = new Set([INSPECTOR_PORT, ...taken]);
  return all.flatMap(({ exposed }) =>
    exposed.filter((one) => isLiteral(one) && !excluded.has(one.port)),
  );
}

function buildOf({ process }: ComposeService): Build | undefined {
  return process.sources.find((source) => source.kind === 'build');
}

function isLiteral({ variable }: ExposedPort): boolean {
  return variable === undefined;
}

/** The most likely port for clients comes first. */
function numbersOf(exposed: readonly ExposedPort[]): readonly number[] {
  const rank = (one: ExposedPort): number =>
    one.port === INSPECTOR_PORT ? 2 : Number(!isLiteral(one));
  return [...new Set(exposed.toSorted((a, b) => rank(a) - rank(b)).map(({ port }) => port))];
}
