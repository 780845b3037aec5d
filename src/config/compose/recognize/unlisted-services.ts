// Finds the services that are not nodes, although they run the same server as one. A test starts
// them, but injects no fault into them and does not check them.

import type { UnlistedServiceClaim } from '../../../system/claims.ts';
import type { ComposeService } from '../types.ts';
import { haveSameImage } from './find-groups.ts';
import { longRunning } from './jobs.ts';
import { stemOf } from './service-names.ts';
import { wordsOf } from './service-view.ts';

export function unlistedServices(
  all: readonly ComposeService[],
  nodes: readonly ComposeService[],
): readonly UnlistedServiceClaim[] {
  return longRunning(all).flatMap((service) => {
    if (nodes.includes(service) || service.replicas === 0) return [];
    const member = nodes.find((node) => haveSameImage(node, service) && areAlike(node, service));
    if (member === undefined) return [];
    return {
      kind: 'unlisted-service',
      service: service.name,
      member: member.name,
      place: service.at.place,
    };
  });
}

/** Members may differ in their flags, and in arguments that have their name or number. */
function areAlike(a: ComposeService, b: ComposeService): boolean {
  return stemOf(a) === stemOf(b) || programOf(a) === programOf(b);
}

/** The words before the first flag, such as `node /app/server.js`. A shell's flag is part of it. */
function programOf(service: ComposeService): string {
  const command = wordsOf(service).join(' ').replaceAll(service.name, '').replace(/\d+/g, '');
  return command.split(/(?:^|\s)--?(?![a-z]*c\s)/)[0]?.trim() ?? '';
}
