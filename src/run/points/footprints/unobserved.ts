// Finds the stores and services that receive writes, but whose state footprints cannot read.

import { READ_FOOTPRINT, type Reading } from '../../../../checkers/footprints/reading.ts';
import type { Op } from '../../../history/types.ts';
import { CLIENT, type HeldCall, mayWrite } from '../../../runtime/abilities/points.ts';

/** The callee may be a database that Ordeal reads. Only a reading can show that it is not. */
const MAYBE_READ: readonly HeldCall['protocol'][] = ['postgresql', 'mysql', 'mongodb', 'opaque'];

export class Unobserved {
  readonly services = new Set<string>();

  op({ f, value }: Op): void {
    if (f !== READ_FOOTPRINT) return;
    for (const service of (value as Reading | null)?.ignored ?? []) this.services.add(service);
  }

  /** A reading does not know the writes that follow the response, or that a worker makes. */
  call(call: HeldCall): void {
    if (call.from !== CLIENT && mayWrite(call) && !MAYBE_READ.includes(call.protocol))
      this.services.add(call.to);
  }
}
