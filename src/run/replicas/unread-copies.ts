// The limits of a run that did not compare the copies of its nodes.

import { copyOperationOf } from '../../system/copies.ts';
import type { LiveRun } from '../live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { warn } from '../warnings.ts';
import { dataGroups } from './replica-groups.ts';

const SEE = 'docs/reference/clusters.md#copies';

/** For a client that declares no read of a copy. Queues and locks have no such read to declare. */
export function warnOfUndeclaredCopies(run: PreparedRun, live: LiveRun): void {
  if (copyOperationOf(run.dependencies.workload.operations) === null) return;
  if (dataGroups(live).every(({ leader }) => leader === undefined)) return;
  const text = `the followers' data was not read; declare a read of each copy (${SEE})`;
  warn(run, { code: 'copies-unread', text });
}

export function warnOfUnknownGroup(run: PreparedRun): void {
  const text = `no copies were compared, as the replicas are unknown; add \`status\` (${SEE})`;
  warn(run, { code: 'copies-unread', text });
}

export function warnOfMembersWithoutClient(run: PreparedRun): void {
  const text = 'the data of members without a client was not read; add them to clientServices';
  warn(run, { code: 'copies-unread', text });
}

/** The config's own declaration is a request, but that of a server's driver is not. */
export function reportNoCopyRead(run: PreparedRun, reason: string): void {
  const text = `no copies were compared: ${reason}`;
  if (run.dependencies.system.promisesCopies)
    run.doubts.push({ code: 'node-untested', text: `${text}; check the read of a copy (${SEE})` });
  else warn(run, { code: 'copies-unread', text });
}

export function warnOfUnreadCopy(run: PreparedRun, node: string, reason: string): void {
  const text = `the copy on ${node} was not compared: ${reason}`;
  warn(run, { code: 'copies-unread', text, subject: node });
}
