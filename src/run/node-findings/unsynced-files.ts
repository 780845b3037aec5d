// Names the files that a node had never synced when it lost power, as suspects for a failed start.

import { filesOfFault } from '../../../nemeses/index.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { LostFile } from '../../runtime/abilities/disks.ts';

/** Keeps the summary short. The likeliest causes come first, and the others are counted. */
const NAMED_MAX = 5;

/** Sentences that continue a summary. Empty if the node lost no such file before `time`. */
export function unsyncedFilesText(
  faults: readonly FaultRecord[],
  { node, time, error }: { readonly node: string; readonly time: number; readonly error: string },
): string {
  const lost = faults
    .flatMap(filesOfFault)
    .flatMap((evidence) => (evidence.node === node ? evidence.losses : []))
    .flatMap((loss) => (loss.time <= time ? loss.files : []))
    .filter(({ syncedAt }) => syncedAt === null);
  // Servers expect a torn log, but rarely an empty file of metadata, which is small.
  const files = [...new Map(lost.map((file) => [file.path, file])).values()].sort(
    (a, b) => resemblance(b, error) - resemblance(a, error) || a.bytes - b.bytes,
  );
  const [first] = files;
  if (first === undefined) return '';
  const names = files.slice(0, NAMED_MAX).map(({ path }) => path);
  if (files.length > NAMED_MAX) names.push(count(files.length - NAMED_MAX, 'other file'));
  const order = files.length > 1 ? ' (the likeliest cause first)' : '';
  const remedy = first.isFromFirstStart
    ? ` Its first start wrote ${first.path}; to test only systems that were installed long ago, set \`disks: { syncFirstStart: true }\`.`
    : '';
  return ` When it lost power, ${node} had never synced ${sentenceList(names)}${order}.${remedy}`;
}

/** The share of the words in the file's name that the error has too: `node-id` and "node ID". */
function resemblance({ path }: LostFile, error: string): number {
  const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[a-z\d]+/g) ?? [];
  const mentioned = new Set(wordsOf(error));
  const words = wordsOf(path.slice(path.lastIndexOf('/') + 1));
  return words.filter((word) => mentioned.has(word)).length / Math.max(1, words.length);
}
