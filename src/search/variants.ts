// Samples the load of a hunt's run, at times with one of the system's variants.

import type { JsonObject } from '../base/json.ts';
import { createRandom } from '../base/random.ts';
import { borne } from '../faults/assumptions.ts';
import type { Registry } from '../registry/registry.ts';
import { keptWorkloads, promisedSettings } from '../run/defaults.ts';
import { partsOf } from '../run/parts.ts';
import type { RunSpec } from '../run/types.ts';
import type { Variant } from '../system/hunt-scope.ts';
import type { System } from '../system/system.ts';
import { type DrawnSetting, drawLoad } from './load.ts';

/** The weight of the default configuration. Each variant has the weight 1. */
const DEFAULT_WEIGHT = 4;

/** Like `drawLoad`, but includes the system's `HuntScope`. */
export function drawHuntLoad(
  planned: RunSpec,
  open: readonly DrawnSetting[],
  registry: Registry,
): RunSpec {
  const { system } = partsOf(planned, registry);
  const spec: RunSpec =
    system.hunts?.reads === undefined ? planned : { ...planned, nodeReads: true };
  const variants = allowedVariants(spec, open, system);
  const random = createRandom(spec.seed).fork('variant');
  const variant = variants[random.int(variants.length + DEFAULT_WEIGHT)];
  if (variant === undefined) return drawLoad(spec, open, system);
  const options = { ...spec.options, ...variant.options };
  if (!changesChecks(variant, spec, system)) return drawLoad({ ...spec, options }, open, system);
  const [first = spec.workload] = keptWorkloads(system, { ...spec, options });
  const loaded = drawLoad({ ...spec, options, workload: first }, open, system);
  const varied = { ...loaded, workload: variant.workload ?? loaded.workload };
  const promised = promisedSettings(system, partsOf(varied, registry).workload, varied);
  const settings = { ...promised, ...variant.settings };
  return {
    ...varied,
    ...(Object.keys(settings).length > 0 && { settings }),
    ...(variant.needsSteadyClocks && {
      steadyClocks: true,
      nemesis: varied.nemesis.filter((name) => name !== 'clock'),
    }),
  };
}

/** A variant must not override, or conflict with, anything that the user specified. */
function allowedVariants(
  spec: RunSpec,
  open: readonly DrawnSetting[],
  system: System,
): readonly Variant[] {
  const hasOptions = system.options?.some(({ name }) => name in spec.options) === true;
  if (hasOptions || !open.includes('options')) return [];
  const toleratesNemeses = ({ options = {}, needsSteadyClocks }: Variant): boolean =>
    borne(spec.nemesis, system, options).length === spec.nemesis.length &&
    !(needsSteadyClocks && spec.nemesis.includes('clock'));
  const variants = (system.hunts?.variants ?? []).filter(
    (variant) => open.includes('workload') || !changesChecks(variant, spec, system),
  );
  return open.includes('nemesis') ? variants : variants.filter(toleratesNemeses);
}

/** Whether the variant does more than set options under which the same guarantees hold. */
function changesChecks(
  { options = {}, ...others }: Variant,
  { nodes }: RunSpec,
  system: System,
): boolean {
  const promised = (values: JsonObject): string => JSON.stringify(system.promises?.(values, nodes));
  return Object.keys(others).length > 0 || promised(options) !== promised({});
}
