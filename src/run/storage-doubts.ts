// Runs whose storage faults could not reach the data of servers.

import { filesOfFault } from '../../nemeses/index.ts';
import { whyUnreached } from '../../nemeses/parts/file-evidence.ts';
import { count } from '../base/text.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import type { Doubt } from '../results/run.ts';

const PLACES = 'under a data() directory or a Compose volume';

export function doubtStorage(faults: readonly FaultRecord[]): readonly Doubt[] {
  const targets = faults.flatMap(filesOfFault);
  const doubts: Doubt[] = [];
  for (const name of new Set(targets.map(({ node }) => node))) {
    const paths = targets.flatMap(({ node, outside }) => (node === name ? outside : []));
    doubts.push(...doubtOutsideFiles(name, paths));
  }
  if (targets.length > 0 && targets.every((files) => whyUnreached(files) !== null)) {
    const reasons = new Set(targets.map((files) => `${files.node} ${whyUnreached(files)}`));
    doubts.push({
      code: 'no-stored-data-hit',
      text: `no storage fault reached a node that writes to its volumes (${[...reasons].join('; ')}): target a node that stores data, and put that data ${PLACES} of its own`,
    });
  }
  return doubts;
}

export function doubtOutsideFiles(node: string, paths: readonly string[]): readonly Doubt[] {
  const [first, ...rest] = new Set(paths);
  if (first === undefined) return [];
  const others = rest.length === 0 ? '' : ` and ${count(rest.length, 'other file')}`;
  const text = `${node} writes to ${first}${others}, which storage faults cannot reach: put its data ${PLACES}`;
  return [{ code: 'data-outside-volumes', text }];
}
