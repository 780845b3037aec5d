// Connects `failureDetectors` to the server's driver, and to the settings of its services' starts.

import { InputError } from '../base/errors.ts';
import type { ReadyClientMaker } from '../clients/ready/ready-client.ts';
import type { DetectorFacts, StartSettings } from '../clients/ready/server-facts.ts';
import type { NodeId } from '../node/types.ts';
import type { Implementation, ServerNode, ServerProcess } from '../runtime/implementation.ts';
import type { FailureDetectors } from '../system/failure-detectors.ts';
import { usualNodes } from '../system/node-names.ts';
import { callHook } from './guards/call-hook.ts';
import type { OwnSystem } from './own.ts';

/** `appliesTo` selects the nodes of the client's server. Throws an `InputError` with the position. */
export function failureDetectorsOf(
  own: OwnSystem,
  appliesTo: (node: NodeId) => boolean,
): FailureDetectors | undefined {
  const { name, client, node, failureDetectors: mode } = own.definition;
  const { facts, shortenTimeouts } = (client ?? {}) as Partial<ReadyClientMaker>;
  const detectors = facts?.client?.detectors;
  if (shortenTimeouts === undefined || 'attach' in node) {
    if (mode !== 'short') return undefined;
    const cause =
      'attach' in node
        ? 'an attached cluster keeps its timeouts'
        : (detectors?.summary ?? 'it needs the client of a supported server');
    throw new InputError({
      message: `${own.placeOfField(name, 'failureDetectors')}: failureDetectors: short does not apply: ${cause}`,
      hint: 'remove this field',
    });
  }
  let settings: ReadonlyMap<NodeId, StartSettings> | undefined;
  const settingsOf = (id: NodeId): StartSettings | undefined => {
    settings ??= startSettings(own, appliesTo, detectors?.atStart);
    return settings.get(id);
  };
  return {
    mode,
    appliesTo,
    implementation: () => withSettings(own.implementation, settingsOf),
    shorten: (access, signal, earlier) =>
      callHook(own, { path: ['client'], access, signal }, (links) =>
        shortenTimeouts(
          { ...links, nodes: links.nodes.filter(appliesTo) },
          settingsOf(access.node)?.timeouts ?? [],
          signal,
          earlier,
        ),
      ),
  };
}

/** Peers with different timeouts may disconnect each other, so either all get the settings, or none. */
function startSettings(
  { nodes, spares = [], serviceOf }: OwnSystem,
  appliesTo: (node: NodeId) => boolean,
  atStart: DetectorFacts['atStart'],
): ReadonlyMap<NodeId, StartSettings> {
  if (atStart === undefined || serviceOf === undefined) return new Map();
  const members = [...usualNodes(nodes), ...spares].filter(appliesTo);
  const entries = members.flatMap((id) => {
    const { view, process } = serviceOf(id);
    const settings = atStart(view);
    const paths = Object.keys(settings?.files ?? {});
    return settings && paths.every((path) => isPrivate(path, process))
      ? [[id, settings] as const]
      : [];
  });
  return new Map(entries.length === members.length ? entries : []);
}

/** Whether a new file at this path stays in the container, and replaces none of the user's. */
function isPrivate(path: string, { container, files }: ServerProcess): boolean {
  const targets = [
    ...(container?.mounts ?? []).map(({ target }) => target),
    ...Object.keys(container?.tmpfs ?? {}),
    ...Object.keys(files),
  ];
  const covers = (target: string): boolean =>
    `${path}/`.startsWith(`${target.replace(/\/+$/, '')}/`);
  return container?.isReadOnly !== true && !targets.some(covers);
}

function withSettings(
  implementation: Implementation,
  settingsOf: (node: NodeId) => StartSettings | undefined,
): Implementation {
  if (implementation.kind !== 'server') return implementation;
  const changed = (node: ServerNode, { env, files }: Partial<StartSettings> = {}): ServerNode => ({
    ...node,
    processes: node.processes.map((each, index) =>
      index > 0
        ? each
        : { ...each, env: { ...each.env, ...env }, files: { ...each.files, ...files } },
    ),
  });
  return {
    ...implementation,
    node: (place) => changed(implementation.node(place), settingsOf(place.id)),
  };
}
