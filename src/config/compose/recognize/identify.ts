// Identifies the server that a Compose service runs, and the part that the service plays for it.

import { posix } from 'node:path';
import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type {
  ServiceFacts,
  ServiceKind,
  ServicePart,
  ServiceView,
} from '../../../clients/ready/service-facts.ts';
import { isImageOf, isToolImage, PROXY_IMAGE, WEB_PORTS } from '../../../registry/images.ts';
import { portName, servers } from '../../../registry/servers.ts';
import type { ComposeService } from '../types.ts';
import { perService, viewOf, writtenView } from './service-view.ts';

export interface Identity extends ServicePart {
  readonly server: ServerFacts;
  readonly kind: ServiceKind;
  readonly ports: readonly number[];
  /** Whether its command visibly starts the server. */
  readonly startsServer: boolean;
}

/** These words precede the program of a shell command. */
const PREFIX =
  /^(-.*|\w+=.*|[!{]|\d+|if|then|else|do|until|while|exec|env|nohup|timeout|(ba|a|da)?sh|tini|dumb-init)$/;
const SUBSTITUTION = /\$\([^()]*\)/g;
const SWITCH_USER = /\b(gosu|su-exec|(runuser|sudo) -u|su( -)?) +[\w:]+/g;
/** The scripts with which images start their server. */
const ENTRY_POINT = /^((docker-)?entrypoint\.(sh|py)|run(\.sh)?|\$@)$/;
/** Its directory is named after the product, which may also be the name of a tool. */
const BITNAMI_START = /\/opt\/bitnami\/scripts\/[\w-]+\/run\.sh\b/;
/** A container that only waits for `docker exec`. */
export const IDLE: RegExp =
  /^(\S*sh -c )?(while true; do sleep \w+; done|sleep \w+|tail -[fF] \S+|(\/bin\/)?(ba)?sh)$/;

/** The file names of the programs that a command line or a shell script starts. */
function programsIn({ script, files }: ServiceView): readonly string[] {
  const own = Object.keys(files).map((path) => posix.basename(path));
  return script.split(/[;&|\n(`]/).flatMap((command) => {
    const words = command
      .replace(SWITCH_USER, '')
      .split(/[\s"']+/)
      .filter(Boolean);
    if (words[0]?.startsWith('-')) return [];
    const names = words.filter((word) => !PREFIX.test(word)).map((word) => posix.basename(word));
    const started = names.filter((name) => !PREFIX.test(name) && !own.includes(name));
    const last = started.findIndex((name) => !ENTRY_POINT.test(name));
    return last < 0 ? started : started.slice(0, last + 1);
  });
}

const identifyBundled = perService((service) => identifyAmong(service, servers));

/** Null for a custom program. `custom` are the facts of a project's own server, which are tried first. */
export function identify(service: ComposeService, custom?: ServerFacts): Identity | null {
  const isCustom = custom !== undefined && !servers.includes(custom);
  return (isCustom ? identifyAmong(service, [custom]) : null) ?? identifyBundled(service);
}

function identifyAmong(
  service: ComposeService,
  candidates: readonly ServerFacts[],
): Identity | null {
  const [view, written] = [viewOf(service), writtenView(service)];
  const { name, image, env, ports, isBuilt } = view;
  const program = written.program || view.program;
  if (isToolImage(image) || [image, program].some((each) => PROXY_IMAGE.test(each))) return null;
  const programs = programsIn(view);
  const last =
    programsIn({ ...view, script: view.script.replace(SUBSTITUTION, '') }).findLast(Boolean) ?? '';
  const starts = (pattern?: RegExp): boolean => programs.some((each) => pattern?.test(each));
  const isProxy = ({ proxies }: ServiceFacts): boolean =>
    [image, program, name].some((each) =>
      [each, each.replace(/[-_\d].*/, '')].some((word) => proxies?.test(word)),
    );
  const isDashboard = ({ tools, images }: ServiceFacts): boolean =>
    [image, name].some((each) => tools?.test(each) && !isImageOf(images, each));
  // `shop-postgres` is a store, but `spring-mongo` on port 8080 only uses one.
  const isDerived = ({ images }: ServiceFacts, server: ServerFacts): boolean => {
    const parts = image.split(/[-_]/);
    if (Object.values(server.ports).some((port) => ports.includes(port)))
      return parts.some((part) => isImageOf(images, part));
    return (
      !WEB_PORTS.includes(ports[0] ?? 0) &&
      parts.some((_, at) => isImageOf(images, parts.slice(at).join('-')))
    );
  };
  // The strongest evidence is first: one image may run several servers.
  const rules: readonly ((facts: ServiceFacts, server: ServerFacts) => unknown)[] = [
    (facts) => facts.programs?.test(program),
    (facts) => isProxy(facts) || isDashboard(facts),
    (facts) => facts.programs?.test(last) && written.script.includes(last),
    (facts) => facts.defaults?.runs?.(written),
    (facts) => isBuilt && isImageOf(facts.images, name),
    (facts) => isImageOf(facts.images, image) && starts(facts.programs),
    (facts) => facts.programs?.test(last),
    (facts) => isImageOf(facts.images, image),
    isDerived,
    // An unknown image needs two hints, of which one is the port or the image's name.
    ({ images }, server) => {
      const hints = (text: string): boolean =>
        text
          .toLowerCase()
          .split(/[-_.]/)
          .some((part) => isImageOf(images, part));
      const [port = 0] = Object.values(server.ports);
      if (ports.length === 0)
        return hints(image) && hints(name.replace(/-.*/, '')) && /\d$/.test(name);
      const hasOwnPort = ports.includes(port) && portName(port) !== `port-${port}`;
      return (
        hasOwnPort &&
        !/proxy|pool|balanc|\blb\b/.test(`${name} ${image}`) &&
        [name, ...Object.keys(env)].some(hints)
      );
    },
    // An application may share an environment file with its servers.
    (facts) =>
      service.at.field('env_file') === null &&
      Object.keys(env).some((key) => facts.variables?.test(key)),
  ];
  for (const rule of rules) {
    const server = candidates.find((each) => each.services && rule(each.services, each));
    if (server?.services === undefined) continue;
    const facts = server.services;
    const part = facts.describe?.(view) ?? {};
    const startsServer =
      starts(facts.programs) || program.startsWith('-') || BITNAMI_START.test(view.script);
    const isTool =
      isDashboard(facts) ||
      IDLE.test(view.script) ||
      facts.tools?.test(program) ||
      (starts(facts.tools) && !startsServer && !starts(ENTRY_POINT));
    const kind = isTool ? 'tool' : (part.kind ?? (isProxy(facts) ? 'proxy' : 'data'));
    const stated = (part.ports ?? [])
      .map(Number)
      .filter((port) => Number.isInteger(port) && port > 0 && port <= 65_535);
    return { ...part, server, kind, ports: [...new Set(stated)], startsServer };
  }
  return null;
}

/** Whether it is a data node, a witness or a sentinel. */
export function isServerNode(identity: Identity | null): boolean {
  return identity !== null && identity.kind !== 'tool' && identity.kind !== 'proxy';
}
