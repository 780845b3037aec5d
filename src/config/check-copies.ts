// Checks a system's `copies`. A wrong declaration would report copies as equal that were never read.

import type { Workload } from '../../workloads/workload.ts';
import { hintFor } from '../base/suggest.ts';
import type { ClientMaker, ClientProblem } from '../clients/client-maker.ts';
import { type CopyReads, copyOperationOf } from '../system/copies.ts';

export function checkCopies(
  { read = [], digest = false }: CopyReads,
  client: ClientMaker,
  workloads: ReadonlyMap<string, Workload>,
): Omit<ClientProblem, 'field'> | null {
  for (const name of read) {
    const workload = workloads.get(name);
    if (workload === undefined) {
      const hint = hintFor(name, [...workloads.keys()]);
      return { message: `copies.read: unknown workload '${name}'`, hint };
    }
    if (copyOperationOf(workload.operations) === null) {
      const hint = 'remove it, and use digest: true';
      return { message: `copies.read: workload ${name} has no read that can be repeated`, hint };
    }
  }
  // A function can read anything. Mappings, programs and bundled clients know what they support.
  if (client.check === undefined && client.program === undefined) return null;
  const unsupported = read.find((name) => !client.copies?.read?.includes(name));
  if (unsupported === undefined && (!digest || client.copies?.digest)) return null;
  return {
    message: `copies: this client cannot read ${unsupported ? `a copy in workload ${unsupported}` : 'a digest'}`,
    hint: 'remove copies; in an HTTP mapping, add copy to the read, or add copyDigest',
  };
}
