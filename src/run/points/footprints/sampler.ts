// Performs prepared requests, records their readings, and learns their footprints.

import {
  type Episode,
  Episodes,
  hasSucceeded,
  type Model,
  SAMPLES,
} from '../../../../checkers/footprints/episodes.ts';
import {
  PREPARE,
  READ_FOOTPRINT,
  type Reading,
  type ReadingRequest,
  type WrittenCall,
} from '../../../../checkers/footprints/reading.ts';
import type { Probes } from '../../../../workloads/probes.ts';
import { canonicalJson, type JsonObject, objectIn } from '../../../base/json.ts';
import type { Point } from '../../../faults/vocabulary/point.ts';
import type { OpTemplate } from '../../../generator/template.ts';
import type { Op } from '../../../history/types.ts';
import type { CallTracker } from '../calls/call-tracker.ts';
import type { Stepper } from '../stepper.ts';
import type { RequestWatch, Statement } from './request-watch.ts';

/** Work that follows a request has ended after a pause this long. */
const QUIET = { ns: 8e6, limitMs: 200 };
/** A transaction may end just after the response. */
const TRANSACTION_MS = 300;
/** A pool may still hold a connection that an earlier fault broke. */
const FAILURES_MAX = 2;

/** An action with all of its values. */
export interface Variant {
  readonly action: string;
  readonly values: JsonObject;
}

export interface PreparedRequest {
  readonly variant: Variant;
  readonly id: string;
  readonly op: OpTemplate;
  /** When its episode began, in nanoseconds. */
  readonly beganAt: number;
}

export function variantKey({ action, values }: Variant): string {
  return canonicalJson([action, values]);
}

export class Sampler {
  readonly episodes = new Episodes();
  readonly stepper: Stepper;
  readonly watch: RequestWatch;
  /** The error of the latest preparation or reading that failed. */
  problem: string | undefined;
  readonly #tracker: CallTracker;
  readonly #writes = new Map<string, readonly WrittenCall[]>();
  readonly #constantWrites = new Map<string, readonly [string, Statement][]>();
  /** By variant, how often its latest sample sent each write. */
  readonly #sendings = new Map<string, ReadonlyMap<string, number>>();
  /** The variants whose reads disturb their request, as by replacing a token or doing its work. */
  readonly #withoutEarlyReads = new Set<string>();
  readonly #withEarlyReads = new Set<string>();
  readonly #onRelearn: () => void;

  /** `onRelearn` is called when the requests of a variant so far no longer apply. */
  constructor(stepper: Stepper, watch: RequestWatch, tracker: CallTracker, onRelearn: () => void) {
    this.#onRelearn = onRelearn;
    this.stepper = stepper;
    this.watch = watch;
    this.#tracker = tracker;
  }

  episodeOf({ id }: PreparedRequest): Episode {
    return this.episodes.get(id) as Episode;
  }

  modelOf(variant: Variant): Model | string {
    return this.episodes.modelOf(variant.action, variantKey(variant));
  }

  /** Prepares a request, and begins its episode. Null if that fails. */
  async begin(variant: Variant): Promise<PreparedRequest | null> {
    const { action, values } = variant;
    const probes = this.stepper.work.probes as Probes;
    const renewal = probes.renewalOf(action);
    if (renewal !== undefined) await this.stepper.next({ action: renewal });
    const op = probes.request(action, values);
    if ((await this.#perform({ f: PREPARE, key: action, value: op.value ?? null })) === null)
      return null;
    await this.awaitQuiet();
    const request = {
      variant,
      id: String(objectIn(op.value)['id']),
      op,
      beganAt: this.stepper.now,
    };
    const key = variantKey(variant);
    const reading = await this.read(request, {
      stage: 'begin',
      variant: key,
      writes: this.#writes.get(key) ?? [],
      readsFirst: !this.#withoutEarlyReads.has(key),
    });
    if (reading?.readsFirst) this.#withEarlyReads.add(key);
    return reading && request;
  }

  /** Only the calls of this sending are points. */
  sendFirst({ op }: PreparedRequest): Promise<Op | null> {
    this.watch.deliveries.open();
    return this.watch.during(() => this.#perform(op));
  }

  async repeat(request: PreparedRequest): Promise<Reading | undefined> {
    this.watch.deliveries.open();
    await this.stepper.perform(request.op);
    return (await this.read(request, { stage: 'repeat' })) ?? undefined;
  }

  async read(
    { variant, id }: PreparedRequest,
    fields: Omit<ReadingRequest, 'episode'>,
  ): Promise<Reading | null> {
    const isSent = fields.stage === 'first' || fields.stage === 'repeat';
    if (isSent) await this.awaitQuiet();
    const deliveries = this.watch.deliveries.close();
    const value = {
      episode: id,
      ...fields,
      ...(isSent && deliveries.length > 0 && { deliveries }),
    };
    const template = { f: READ_FOOTPRINT, key: variant.action, value };
    this.episodes.add({ ...template, type: 'invoke', index: 0 });
    const op = await this.#perform(template);
    if (op !== null) this.episodes.add(op);
    return op && (op.value as Reading);
  }

  /** Null unless it succeeds. */
  async #perform(template: OpTemplate): Promise<Op | null> {
    const op = await this.stepper.perform(template);
    if (op?.type === 'ok') return op;
    this.problem = op?.error?.text;
    return null;
  }

  /** Whether this call has also occurred outside any request. */
  isOfJob(point: Point): boolean {
    return point.kind === 'calls' && this.#tracker.background.isKnown(point.call);
  }

  async awaitQuiet(): Promise<void> {
    const { stepper } = this;
    await stepper.until(() => stepper.now - this.#tracker.activeAt >= QUIET.ns, QUIET.limitMs);
  }

  /** Sends one request to find the tables to watch. Returns its first reading. */
  async findWrites(variant: Variant): Promise<Reading | undefined> {
    const request = await this.begin(variant);
    if (request === null) return undefined;
    let op: Op | null = null;
    const writes = await this.watch.awaitedWrites(async () => {
      op = await this.sendFirst(request);
    });
    if (op !== null) {
      this.#writes.set(variantKey(variant), writes);
      // The samples are sent twice, so only this shows how one request changes the reads.
      await this.read(request, { stage: 'reads' });
    }
    return this.episodeOf(request).begin;
  }

  /** Undefined until a request has succeeded. */
  writesOf(variant: Variant): readonly WrittenCall[] | undefined {
    return this.#writes.get(variantKey(variant));
  }

  /** The database writes that occurred in every sample. A periodic job overlaps only some. */
  constantWritesOf(variant: Variant): readonly Statement[] {
    return (this.#constantWrites.get(variantKey(variant)) ?? [])
      .map(([, statement]) => statement)
      .filter(({ name }) => this.writesOf(variant)?.some((each) => each.name === name));
  }

  /** Whether the latest request under test sent a write of every sample more often than usual. */
  hasRepeatedWrite(variant: Variant): boolean {
    const usual = this.#sendings.get(variantKey(variant));
    return (this.#constantWrites.get(variantKey(variant)) ?? []).some(
      ([key]) => (this.watch.sendings.get(key) ?? 0) > (usual?.get(key) ?? 0),
    );
  }

  /** Returns the reason if there is no stable footprint. */
  async learn(variant: Variant): Promise<Model | string> {
    const model = await this.#learn(variant);
    return typeof model === 'string' && (await this.omitEarlyReads(variant))
      ? this.#learn(variant)
      : model;
  }

  /** Starts again without reads before the request. Returns false if there were none. */
  async omitEarlyReads(variant: Variant): Promise<boolean> {
    const key = variantKey(variant);
    // An earlier trial needs the footprint that it began with.
    if (this.episodes.trials.some(({ begin }) => begin.variant === key)) return false;
    if (!this.#withEarlyReads.delete(key)) return false;
    this.#withoutEarlyReads.add(key);
    this.#writes.delete(key);
    this.#constantWrites.delete(key);
    this.#onRelearn();
    await this.findWrites(variant);
    return true;
  }

  async #learn(variant: Variant): Promise<Model | string> {
    const known = this.modelOf(variant);
    if (typeof known !== 'string') return known;
    for (let [samples, failures] = [0, 0]; samples < SAMPLES;) {
      if (this.writesOf(variant) === undefined) await this.findWrites(variant);
      if (this.writesOf(variant) && (await this.#sample(variant, samples === 0))) samples++;
      else if (++failures > FAILURES_MAX)
        return `${known}: ${this.problem ?? (this.stepper.isOver ? 'the run ended' : 'it gets an error status')}`;
    }
    return this.modelOf(variant);
  }

  /** Sends a request without a fault. Null unless it succeeds. */
  async control(variant: Variant): Promise<PreparedRequest | null> {
    const request = await this.begin(variant);
    if (request === null || (await this.sendFirst(request)) === null) return null;
    const reading = await this.read(request, { stage: 'first' });
    return hasSucceeded(reading ?? undefined) ? request : null;
  }

  async #sample(variant: Variant, withReads: boolean): Promise<boolean> {
    const { stepper, watch } = this;
    const request = await this.begin(variant);
    if (request === null) return false;
    await this.sendFirst(request);
    if (!hasSucceeded((await this.read(request, { stage: 'first' })) ?? undefined)) return false;
    const earlier = this.#constantWrites.get(variantKey(variant)) ?? [...watch.statements];
    const writes = earlier.filter(([key]) => watch.statements.has(key));
    this.#constantWrites.set(variantKey(variant), writes);
    this.#sendings.set(variantKey(variant), new Map(watch.sendings));
    const hasOpenTransaction = !(await stepper.until(
      () => !watch.hasOpenTransaction,
      TRANSACTION_MS,
    ));
    if ((await this.repeat(request)) === undefined) return false;
    if (withReads) await this.read(request, { stage: 'reads' });
    return (await this.read(request, { stage: 'end', hasOpenTransaction })) !== null;
  }
}
