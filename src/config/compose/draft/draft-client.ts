// The client that `ordeal init` writes for a known server, with the fields that its facts propose.

import type { JsonObject } from '../../../base/json.ts';
import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { DraftFields } from '../../draft-fields.ts';
import type { FoundCluster } from '../recognize/find-cluster.ts';
import { inferLogin } from '../recognize/logins.ts';
import { isReplicated } from '../recognize/servers.ts';
import { viewOf } from '../recognize/service-view.ts';
import { startupCommands } from '../recognize/startup-commands.ts';
import type { ComposeService } from '../types.ts';
import { type GroupDraft, leadershipOf } from './draft-groups.ts';

type Services = readonly ComposeService[];

const SHORT_DETECTORS: DraftFields[number] = {
  comment:
    'Tests shorten the timeouts after which the servers treat a peer as failed. Your files stay unchanged. To test with your timeouts, as a nightly job should, add --failure-detectors configured.',
  values: { failureDetectors: 'short' },
};

export interface DraftedLogin {
  /** Settings of the client. */
  readonly settings: JsonObject;
  readonly comment: string;
  readonly notes: readonly string[];
}

/** What depends on how the servers are started. */
export interface ClientContext {
  readonly login: DraftedLogin;
  /** The services that the driver can reach, to shorten their timeouts. */
  readonly reachable: Services;
  /** The commands that the project runs by itself. Without them, the driver never forms a cluster. */
  readonly startup?: string | undefined;
  /** Whether the servers start with settings that Ordeal cannot change, as pods do. */
  readonly hasFixedStart?: boolean;
  readonly port?: number | undefined;
}

/** Each run infers the login from the Compose file again, so the config does not contain it. */
export function composeContext(
  server: ServerFacts,
  members: Services,
  all: Services,
): ClientContext {
  const { source } = inferLogin(server, [...members, ...all]);
  const comment =
    source === null
      ? 'No password was found. If the servers need a login, set user and password.'
      : `The login comes from ${source}. To use another, set user and password.`;
  const login = { settings: {}, comment, notes: [] };
  return { login, reachable: all, startup: startupCommands(members, all) };
}

/** `members` are those of the main group. */
export function draftClient(
  server: ServerFacts,
  members: Services,
  all: Services,
  { login, reachable, startup, hasFixedStart, port }: ClientContext,
): { readonly fields: DraftFields; readonly notes: readonly string[] } {
  const {
    client,
    fields = [],
    notes = [],
  } = server.client?.draft?.(members.map(viewOf), all.map(viewOf), startup) ?? {};
  const settings: JsonObject = {
    name: server.name,
    ...(port && { port }),
    ...login.settings,
    maintenance: true,
    ...client,
  };
  const defaults = Object.entries(server.client?.settings ?? {}).flatMap(([name, setting]) =>
    setting.choices && setting.default && !(name in settings) ? `${name} (${setting.default})` : [],
  );
  const comment = [
    client?.['user'] ? 'The driver creates this user in each new cluster.' : login.comment,
    'form' in settings &&
      'With form, the driver forms each new cluster before the test. Remove it if a job does that.',
    defaults.length > 0 &&
      `Add the settings in which your application differs from these defaults: ${defaults.join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
  const shortens =
    isReplicated(members) &&
    !(hasFixedStart && server.client?.detectors?.atStart) &&
    server.client?.detectors?.canShorten?.(members.map(viewOf), reachable.map(viewOf));
  return {
    fields: [
      { comment, values: { client: settings } },
      ...fields,
      ...(shortens ? [SHORT_DETECTORS] : []),
    ],
    notes: [...login.notes, ...notes],
  };
}

/** The settings of a cluster's only group, as fields of the system. */
export function draftLeadership({ groups: [main], client }: FoundCluster): DraftFields {
  const { topology, automaticFailover } = main && client !== null ? leadershipOf(main) : {};
  if (topology !== undefined)
    return [
      {
        comment: 'Every node takes writes.',
        values: { topology, ...(automaticFailover === false && { automaticFailover }) },
      },
    ];
  if (automaticFailover === undefined) return [];
  const comment = automaticFailover
    ? 'A run is unknown if no other node takes over from an isolated leader.'
    : 'Nothing in the deployment replaces a lost leader.';
  return [{ comment, values: { automaticFailover } }];
}

/** Moves the `topology` and `automaticFailover` of the fields into the main group, which they describe. */
export function withGroupSettings(
  groups: ReadonlyMap<string, GroupDraft>,
  fields: DraftFields,
): { readonly groups: ReadonlyMap<string, GroupDraft>; readonly fields: DraftFields } {
  const [main, ...others] = groups;
  if (main === undefined) return { groups, fields };
  const isOfGroup = ([key]: readonly [string, unknown]): boolean =>
    key === 'topology' || key === 'automaticFailover';
  const moved = fields.flatMap(({ values }) => Object.entries(values).filter(isOfGroup));
  return {
    groups: new Map([[main[0], { ...main[1], ...Object.fromEntries(moved) }], ...others]),
    fields: fields.flatMap(({ comment, values }) => {
      const kept = Object.entries(values).filter((entry) => !isOfGroup(entry));
      return kept.length === 0 && Object.keys(values).length > 0
        ? []
        : { comment, values: Object.fromEntries(kept) };
    }),
  };
}
