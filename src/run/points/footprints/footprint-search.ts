// Finds the points of the actions that have a stable footprint, and the reasons why others have none.

import { type Model, NO_CHANGE, SAMPLES } from '../../../../checkers/footprints/episodes.ts';
import { FOOTPRINTS } from '../../../../checkers/footprints/reading.ts';
import type { SkippedWrite, UntestedWrite } from '../../../../checkers/footprints/types.ts';
import { groupBy } from '../../../../checkers/group-by.ts';
import { clip } from '../../../base/text.ts';
import type { SeenPoint } from '../../../results/explored.ts';
import type { PointTable } from '../point-table.ts';
import type { PointSession } from '../session.ts';
import { onlyReads } from './only-reads.ts';
import type { Statement } from './request-watch.ts';
import type { Sampler, Variant } from './sampler.ts';

const LIKE_A_JOB = 'could not be distinguished from background work';

interface Failure {
  readonly reason: string;
  readonly sightings: readonly SeenPoint[];
}

export class FootprintSearch {
  readonly swept: string[] = [];
  readonly untested: UntestedWrite[] = [];
  readonly skipped: SkippedWrite[] = [];
  /** The points of the current variant's requests. */
  sightings: SeenPoint[] = [];
  readonly #session: PointSession;
  readonly #table: PointTable;
  readonly #sampler: Sampler;

  constructor(session: PointSession, sampler: Sampler) {
    this.#session = session;
    this.#table = session.table as PointTable;
    this.#sampler = sampler;
  }

  async run(variants: readonly Variant[]): Promise<void> {
    for (const action of this.#sampler.stepper.work.required)
      await this.#search(
        action,
        variants.filter((each) => each.action === action),
      );
  }

  async #search(action: string, variants: readonly Variant[]): Promise<void> {
    const sampler = this.#sampler;
    const failures: Failure[] = [];
    let [request, hasPoints] = [action, false];
    let reads = 0;
    let missed: string | undefined;
    for (const variant of variants) {
      if (sampler.stepper.isOver) return;
      this.sightings = [];
      const begin = await sampler.findWrites(variant);
      const writes = sampler.writesOf(variant);
      request = begin?.request ?? request;
      if (
        hasPoints &&
        (writes === undefined || this.sightings.every(({ point }) => this.#table.get(point.id)))
      )
        continue;
      const model = await sampler.learn(variant);
      if (typeof model !== 'string') {
        this.#noteGaps(variant, model);
        hasPoints = this.#register() || hasPoints;
        missed ??= this.#missedWrite(variant) ?? (await this.#unwatchedWrite(variant));
      } else if (begin?.isRead && model === NO_CHANGE) return;
      else {
        const mayRead = model === NO_CHANGE && this.sightings.every(({ isMinor }) => isMinor);
        if (mayRead && !hasPoints && (await onlyReads(sampler, variant))) reads++;
        failures.push({ reason: model, sightings: writes ? this.sightings : [] });
      }
    }
    if (reads > 0 && reads === variants.length) {
      // A write that is refused with status 200 looks the same, so the verdict names this limit.
      const text = `${request} (${action}) sent no write to any service, so it counts as a read and got no fault; if it should write, check its login and its \`ok\``;
      return void this.skipped.push({ name: `${request} (no write seen)`, text });
    }
    const failure = failures.find(
      ({ sightings }) => !hasPoints || sightings.some((each) => this.#isNewWrite(each)),
    );
    if (hasPoints && failure === undefined && missed === undefined)
      return void this.swept.push(action);
    const reason = clip(failure?.reason ?? missed ?? `its calls ${LIKE_A_JOB}`, 300);
    const extent = failure === undefined ? ' in part' : ' with some values';
    const text = `${request} (${action}) is untested${hasPoints ? extent : ''}, because ${reason}`;
    this.untested.push({ signature: `${FOOTPRINTS}/untested:${action}`, request, text });
  }

  #noteGaps(variant: Variant, { failedReads }: Model): void {
    const { action } = variant;
    for (const { name } of this.#sampler.writesOf(variant) ?? []) {
      if (includes(this.sightings, { name })) continue;
      const text = `\`${name}\` during ${action} seems to belong to a background job, so it got no fault`;
      this.skipped.push({ name, text });
    }
    for (const read of failedReads)
      this.#session.notes.add(
        `${read} fails after ${action} even without faults, so it is ignored`,
      );
  }

  /** Why one of the request's database writes gets no fault. */
  #missedWrite(variant: Variant): string | undefined {
    const constant = this.#sampler.constantWritesOf(variant);
    const hidden = constant.find((each) => !includes(this.sightings, each));
    if (hidden !== undefined) return `\`${hidden.name}\` ${LIKE_A_JOB}`;
    const own = this.sightings.filter(({ point }) => !this.#sampler.isOfJob(point));
    const registered = this.sightings.filter(({ point }) => this.#table.get(point.id));
    const rare = [...this.#sampler.watch.allWriteNames].find(
      (name) => includes(own, { name }) && !includes(registered, { name }),
    );
    return rare && `\`${rare}\` did not recur at the same step`;
  }

  /** One request determines the watched tables, but others may wait for a further write. */
  async #unwatchedWrite(variant: Variant): Promise<string | undefined> {
    const sampler = this.#sampler;
    const isAwaited = (name: string): boolean =>
      sampler.writesOf(variant)?.some((each) => each.name === name) === true;
    const registered = this.sightings.filter(({ point }) => this.#table.get(point.id));
    const further = [...sampler.watch.allWriteNames].filter(
      (name) => includes(registered, { name }) && !isAwaited(name),
    );
    for (let sent = 0; further.length > 0 && sent < SAMPLES; sent++) {
      await sampler.findWrites(variant);
      const name = further.find(isAwaited);
      if (name !== undefined) return `only some of its requests make \`${name}\``;
    }
    return undefined;
  }

  #isNewWrite({ isMinor, step }: SeenPoint): boolean {
    return !isMinor && this.#table.seen.every((known) => known.step !== step);
  }

  /** A cache or a job adds calls to some requests, so a point must recur. Returns whether a write did. */
  #register(): boolean {
    const groups = [...groupBy(this.sightings, ({ point }) => point.id).values()];
    const usual = groups.filter(({ length }) => length > 1).flat();
    for (const seen of usual) this.#table.see(seen);
    for (const { point } of this.sightings.filter((each) => this.#isNewWrite(each))) {
      if (point.kind !== 'calls') continue;
      const { name } = point.call;
      const text = `${point.action} made \`${name}\` only once on its path, so that call got no fault`;
      this.skipped.push({ name, text });
    }
    return usual.some(({ isMinor }) => !isMinor);
  }
}

function includes(sightings: readonly SeenPoint[], { name, shape }: Statement): boolean {
  return sightings.some(({ point }) => {
    if (point.kind !== 'calls') return false;
    const { call } = point;
    // A statement with many shapes has a merged name.
    return call.name === `${name} (*)` || (call.name === name && (!shape || call.shape === shape));
  });
}
