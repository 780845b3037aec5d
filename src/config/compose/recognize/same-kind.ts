// Decides whether two Compose services are members of one kind, which serve the same requests on any
// port and store their data alike. A sentinel or a coordination service is of another kind.

import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { ComposeService } from '../types.ts';
import { isGateway } from './cluster-parts.ts';
import { type Identity, identify } from './identify.ts';
import { areNamedAlike } from './service-names.ts';
import { viewOf } from './service-view.ts';

export interface KindEvidence {
  /** The services that the config lets clients use. */
  readonly candidates: readonly ComposeService[];
  /** Whether `clientServices` lists both. */
  readonly isListed: boolean;
  /** Whether one of the config's `groups` has both as data nodes. */
  readonly isSameGroup: boolean;
  /** Whether the config states a topology or promises a failover. */
  readonly isCluster: boolean;
  /** Whether it has a request for the role of a node. */
  readonly hasStatus: boolean;
  /** The server of the ready client. */
  readonly server: ServerFacts | undefined;
}

export function isSameKind(
  first: ComposeService,
  other: ComposeService,
  { candidates, isListed, isSameGroup, isCluster, hasStatus, server }: KindEvidence,
): boolean {
  if (first === other) return true;
  const [a, b] = [identify(first, server), identify(other, server)];
  if (a !== null && b !== null) return playSamePart(a, b);
  if (isSameGroup) return true;
  const isSameImage = imageOf(first) === imageOf(other);
  if (areNamedAlike(first, other)) return isSameImage || isListed;
  if (!isSameImage || isGateway(first) !== isGateway(other)) return false;
  if (isListed && (isCluster || hasStatus)) return true;
  if (programOf(first) !== programOf(other)) return false;
  if (first.ports[0] === other.ports[0]) return true;
  // An API and its worker often differ only in a variable.
  if (!isListed && !isCluster) return false;
  // One program may play several parts. Copies of the first service then share its port or its name.
  const isCopy = (each: ComposeService): boolean =>
    each !== first &&
    (each.ports[0] === first.ports[0] || (!isListed && areNamedAlike(first, each)));
  return first.replicas === 1 && !candidates.some(isCopy);
}

/** A witness counts as a member, because the role that it reports excludes it from the clients. */
function playSamePart(a: Identity, b: Identity): boolean {
  const kindOf = ({ kind }: Identity): string => (kind === 'witness' ? 'data' : kind);
  return a.server === b.server && kindOf(a) === kindOf(b) && a.variant === b.variant;
}

/** Members may run different versions of an image. */
function imageOf(service: ComposeService): string {
  const { isBuilt, publisher, image } = viewOf(service);
  return isBuilt ? JSON.stringify(service.process.sources) : `${publisher}/${image}`;
}

/** The program with its subcommand and scripts, and without the number or name of the member. */
function programOf(service: ComposeService): string {
  const [program, next = '', ...rest] = viewOf(service)
    .words.flatMap((word) => word.split(/\s+/))
    .filter((word) => word !== service.name);
  const isScript = (word: string): boolean => /\.([cm]?[jt]s|py|rb|sh|jar)$/.test(word);
  const isSubcommand = /^[a-z][a-z_-]*$/i.test(next);
  const words = [program, isSubcommand ? next : '', ...[next, ...rest].filter(isScript)];
  return words.join(' ').replace(/\d+/g, '');
}
