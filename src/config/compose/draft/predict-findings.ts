// The notes in which `ordeal init` predicts the findings that a server's settings permit.

import type { JsonObject } from '../../../base/json.ts';
import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { DraftFields } from '../../draft-fields.ts';
import { viewOf } from '../recognize/service-view.ts';
import type { ComposeService } from '../types.ts';

type Services = readonly ComposeService[];

/**
 * `members` are those of the main group, and `fields` are the drafted ones, with the client.
 * `unavailable` are the faults that the runtime cannot inject.
 */
export function predictFindings(
  { services, client }: ServerFacts,
  members: Services,
  all: Services,
  fields: DraftFields,
  unavailable: readonly string[] = [],
): readonly string[] {
  const settings = fields.find(({ values }) => 'client' in values)?.values['client'] ?? {};
  const selected = services?.predict?.(
    members.map(viewOf),
    all.map(viewOf),
    settings as JsonObject,
  );
  return Object.entries(client?.advice ?? {}).flatMap(([id, advice]) => {
    const { findings, text } = advice;
    const faults = advice.faults?.filter((kind) => !unavailable.includes(kind));
    const value = selected?.[id];
    if (!value || faults?.length === 0) return [];
    const when = faults === undefined ? '' : ` after a ${faults.join(' or ')} fault`;
    return `Expect the finding ${findings[0]}${when}. ${text.replaceAll('{value}', () => String(value))}`;
  });
}
