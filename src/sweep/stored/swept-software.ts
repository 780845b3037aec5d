// Keeps a sweep's record of the software, and compares the pods of each new cluster with it.

import { UsageError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type { Runtime } from '../../runtime/types.ts';
import { comparePods } from '../../software/compare.ts';
import { podSoftwareOf } from '../../software/pods.ts';
import type { Software } from '../../software/types.ts';
import type { PlannedSweep } from '../plan-sweep.ts';

type Parts = Pick<PlannedSweep, 'software' | 'runtime' | 'directory' | 'acceptChanges'>;

export class SweptSoftware {
  record: Software | undefined;
  /** Starts all clusters of the sweep. A cluster with other software never reaches its run. */
  readonly runtime: Runtime;
  readonly #parts: Parts;

  /** `fail` ends the sweep, because some runs tolerate a failed start. */
  constructor(parts: Parts, fail: (error: UsageError) => void) {
    const { runtime } = parts;
    this.#parts = parts;
    this.record = parts.software;
    const start: Runtime['start'] = async (spec, signal) => {
      const cluster = await runtime.start(spec, signal);
      const refusal = this.#compare(cluster.facts);
      if (refusal === null) return cluster;
      fail(refusal);
      await cluster.stop();
      throw refusal;
    };
    this.runtime = runtime.name === 'kubernetes' ? { ...runtime, start } : runtime;
  }

  #compare(facts: JsonObject): UsageError | null {
    if (this.record === undefined) return null;
    const { directory, acceptChanges } = this.#parts;
    const pods = podSoftwareOf([facts]);
    const { software, difference } = comparePods(this.record, pods, { acceptChanges });
    if (difference === null) {
      this.record = software;
      return null;
    }
    return new UsageError({
      message: `since the sweep in ${directory} began, ${difference.text}`,
      hint: 'start a new sweep, or use --resume with --accept-changes to continue and keep its results',
    });
  }
}
