// What the table of models means: which implies which, and which anomalies each one forbids.
// Counterpart: elle.consistency-model.

import { anomaliesImplying, anomalyNames, impliedAnomalies } from './anomaly-kinds.ts';
import { ALIASES, MODELS, type Model } from './model-table.ts';

export type { Model } from './model-table.ts';

/** Every model, weakest first. */
export const modelNames: readonly Model[] = Object.keys(MODELS) as Model[];

/** Returns the model with this name or alias, or undefined if there is none. */
export function modelNamed(name: string): Model | undefined {
  if (Object.hasOwn(MODELS, name)) return name as Model;
  return Object.hasOwn(ALIASES, name) ? ALIASES[name] : undefined;
}

/** The models that hold whenever this one does, itself included. */
export function impliedModels(model: Model): ReadonlySet<Model> {
  return IMPLIED.get(model)!;
}

const IMPLIED: ReadonlyMap<Model, ReadonlySet<Model>> = new Map(
  modelNames.map((model) => {
    const reached = new Set<Model>([model]);
    for (const name of reached) {
      for (const next of MODELS[name].implies) reached.add(next);
    }
    return [model, reached];
  }),
);

/** Every anomaly that a history of these models must not show. */
export function forbiddenAnomalies(models: Iterable<Model>): ReadonlySet<string> {
  const direct = new Set<string>();
  for (const model of models) {
    for (const implied of impliedModels(model)) {
      for (const kind of MODELS[implied].forbids) direct.add(kind);
    }
  }
  return anomaliesImplying(direct);
}

/**
 * Every anomaly that decides against a model by its definition. Elle's lattice says less of some:
 * repeatable-read there allows a transaction that contradicts itself, view-serializable everything.
 */
export function refutingAnomalies(model: Model): ReadonlySet<string> {
  const known = refuting.get(model);
  if (known !== undefined) return known;
  const { condition } = MODELS[model];
  const models = new Set<Model>([model]);
  if (condition === 'serializable') models.add('serializable');
  else if (condition === 'update-serializable') models.add('read-atomic');
  const anomalies = forbiddenAnomalies(models);
  refuting.set(model, anomalies);
  return anomalies;
}

const refuting = new Map<Model, ReadonlySet<string>>();

/** What a set of anomalies says about the models. Each list runs from weak to strong. */
export interface Boundary {
  /** The weakest models that cannot hold. */
  readonly not: readonly Model[];
  /** The stronger models that therefore cannot hold either. */
  readonly alsoNot: readonly Model[];
  /** All the others. */
  readonly rest: readonly Model[];
}

/**
 * Which models the anomalies rule out: those that forbid one of them, and all models that imply
 * such a model.
 */
export function boundary(kinds: readonly string[]): Boundary {
  const name = kinds.join();
  const known = boundaries.get(name);
  if (known !== undefined) return known;
  const shown = new Set<string>();
  for (const kind of kinds) for (const implied of impliedAnomalies(kind)) shown.add(implied);
  const found = ruledOut(
    modelNames.filter((model) => MODELS[model].forbids.some((kind) => shown.has(kind))),
  );
  boundaries.set(name, found);
  return found;
}

const boundaries = new Map<string, Boundary>();

/** The same from models that are known not to hold. */
export function ruledOut(models: readonly Model[]): Boundary {
  const out = modelNames.filter((model) => models.some((one) => impliedModels(model).has(one)));
  const not = weakest(out);
  return {
    not,
    alsoNot: out.filter((model) => !not.includes(model)),
    rest: modelNames.filter((model) => !out.includes(model)),
  };
}

/** The models of a list that imply no other one of it. */
export function weakest(models: readonly Model[]): readonly Model[] {
  return models.filter(
    (model) => !models.some((other) => other !== model && impliedModels(model).has(other)),
  );
}

/** The models of a list that no other one of it implies. */
export function strongest(models: readonly Model[]): readonly Model[] {
  return models.filter(
    (model) => !models.some((other) => other !== model && impliedModels(other).has(model)),
  );
}

/** Which order between transactions must be looked at to judge the given forbidden anomalies. */
export type OrderNeeded = 'none' | 'process' | 'realtime';

/** Real time if a `-realtime` anomaly is forbidden, else the order of each process, else none. */
export function orderNeeded(forbidden: ReadonlySet<string>): OrderNeeded {
  if (anomalyNames().some((name) => name.endsWith('-realtime') && forbidden.has(name))) {
    return 'realtime';
  }
  const process = anomalyNames().some((name) => name.endsWith('-process') && forbidden.has(name));
  return process ? 'process' : 'none';
}
