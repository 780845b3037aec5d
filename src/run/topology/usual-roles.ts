// The roles that the members of a healthy cluster report.

import type { Statuses } from '../../faults/survey.ts';
import { hasMemberRole, isCandidateRole } from '../../system/roles.ts';

export class UsualRoles {
  readonly #roles = new Set<string>();

  accept(statuses: Statuses): void {
    for (const status of statuses.values()) if (status !== null) this.#roles.add(status.role);
  }

  /** False until roles have been accepted. A node without a status is left to the recovery check. */
  hasUnusual(statuses: Statuses): boolean {
    return [...statuses].some(([node, status]) => {
      if (status === null || this.#roles.size === 0 || this.#roles.has(status.role)) return false;
      return isCandidateRole(status.role) || !hasMemberRole(status, node);
    });
  }
}
