// The facts of a run that TLS connections and logins need. Links carry them under a symbol.

import { parseDuration } from '../../base/duration.ts';
import { HookError } from '../../base/errors.ts';
import type { Links, SecretReference } from '../../config/definition.ts';
import type { OwnSystem } from '../../config/own.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeAccess } from '../../system/node-access.ts';

/** The same in every copy of this module. */
const TLS_CONTEXT: unique symbol = Symbol.for('ordeal.tls-context') as never;

export interface TlsContext {
  /** The directory of the config. */
  readonly folder: string;
  /** Any object that lives as long as the run. */
  readonly run: object;
  /** Whether the servers were running before the run. */
  readonly isAttached: boolean;
  /** The simulator ends a run that attempts a handshake. */
  readonly isSimulated?: true | undefined;
  /** The run's time in nanoseconds. Null in a status request after the cluster has started. */
  readonly startingAt: number | null;
  /** The system's `startWithin`. */
  readonly startWithinMs?: number | undefined;
  readonly noteRefusal?: NodeAccess['noteRefusal'];
  readonly noteObstacle?: NodeAccess['noteObstacle'];
  /** Ends the run. */
  readonly giveUp?: NodeAccess['giveUp'];
  /** A node's certificate must have one of these names. A tunnel's address is never among them. */
  namesOf(node: NodeId): readonly string[];
  /** `cause` is a clause such as "tls.verify is false". */
  warnUnverified(cause: string): void;
  /** Reads a value of a Kubernetes Secret. It conceals a hidden one, or warns that it cannot. */
  secret(reference: SecretReference, isHidden: boolean): string;
}

export interface TlsLinks {
  readonly [TLS_CONTEXT]?: () => TlsContext;
}

export function startWithinMsOf({ definition: { startWithin } }: OwnSystem): number | undefined {
  return startWithin === undefined ? undefined : (parseDuration(startWithin) ?? undefined);
}

export function tlsLinksOf(
  own: OwnSystem,
  accessOf: () => Pick<
    NodeAccess,
    | 'clock'
    | 'giveUp'
    | 'host'
    | 'isSimulated'
    | 'noteObstacle'
    | 'noteRefusal'
    | 'podSecret'
    | 'secrets'
    | 'warn'
  >,
): TlsLinks {
  return {
    [TLS_CONTEXT]() {
      const access = accessOf();
      const { node: nodes } = own.definition;
      const isAttached = 'attach' in nodes;
      // The name of an attached node or of a pod is only a label.
      const isHostName = (node: NodeId): boolean =>
        'kubernetes' in nodes ? node === nodes.kubernetes.service : !isAttached;
      return {
        noteRefusal: access.noteRefusal,
        noteObstacle: access.noteObstacle,
        startWithinMs: startWithinMsOf(own),
        isAttached,
        isSimulated: access.isSimulated,
        startingAt: access.giveUp === undefined ? null : access.clock.now(),
        folder: own.folder,
        giveUp: access.giveUp,
        run: access.clock,
        namesOf: (node) => [
          ...new Set(isHostName(node) ? [node, ...(own.aliasesOf?.(node) ?? [])] : []),
          access.host(node),
        ],
        warnUnverified: (cause) =>
          access.warn?.({ code: 'tls-unverified', text: warningOf(cause) }),
        secret: (reference, isHidden) => readSecret(access, reference, isHidden),
      };
    },
  };
}

/** Links that a user's test constructs have no run, and connect directly. */
export function tlsContextOf(links: Links & TlsLinks & { readonly folder?: string }): TlsContext {
  return (
    links[TLS_CONTEXT]?.() ?? {
      folder: links.folder ?? '.',
      run: links.addresses ?? links,
      isAttached: false,
      startingAt: null,
      namesOf: (node) => Object.values(links.addresses[node] ?? {}).map(({ host }) => host),
      warnUnverified: (cause) => process.emitWarning(warningOf(cause)),
      secret: (reference) => readSecret({}, reference, false),
    }
  );
}

function warningOf(cause: string): string {
  return `server certificates are not checked, because ${cause}; set tls.ca instead`;
}

function readSecret(
  { podSecret, secrets, warn }: Pick<NodeAccess, 'podSecret' | 'secrets' | 'warn'>,
  reference: SecretReference,
  isHidden: boolean,
): string {
  const name = `the key ${reference.key} of the Secret ${reference.secret}`;
  if (podSecret === undefined)
    throw new HookError({
      message: `cannot read ${name}`,
      hint: 'a Secret needs a system with kubernetes or attach.kubernetes',
    });
  const value = podSecret(reference);
  if (!isHidden || value === '') return value;
  secrets?.conceal(value);
  const obstacle = secrets?.obstacle(value);
  if (obstacle) {
    const text = `the value of ${name} ${obstacle}, so it is not hidden in logs and reports`;
    warn?.({ code: 'not-redacted', text });
  }
  return value;
}
