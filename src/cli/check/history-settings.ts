// Converts the flags of `ordeal check` to the settings of a workload's checker.

import {
  type HistoryJudge,
  type HistorySettings,
  historyJudges,
} from '../../../workloads/histories.ts';
import { UsageError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { flagName } from '../command.ts';
import type { HistoryOptionValues } from './history-options.ts';

/**
 * The settings that the flags make. Throws a `UsageError` for a flag that means nothing to what
 * judges.
 */
export function historySettings(
  workload: string,
  judge: HistoryJudge | null,
  options: HistoryOptionValues & { readonly initial: Json | undefined },
): HistorySettings {
  const { consistency, realTimeEdges, assume, negativeBalances, linearizable, initial } = options;
  const settings: HistorySettings = {
    ...(consistency === null ? {} : { consistency }),
    ...(realTimeEdges === null ? {} : { realTimeEdges }),
    ...(assume === null ? {} : { assume }),
    ...(options.bufferedWrites ? { bufferedWrites: true } : {}),
    ...(negativeBalances ? { negativeBalances } : {}),
    ...(options.totalAmount === null ? {} : { totalAmount: options.totalAmount }),
    ...(linearizable ? { linearizable } : {}),
    ...(initial === undefined ? {} : { initial }),
  };
  for (const name of Object.keys(settings) as (keyof HistorySettings)[]) {
    if (judge?.settings.includes(name) === true) continue;
    const able = historyJudges.filter(({ settings: meant }) => meant.includes(name));
    const isRegister = name === 'initial' && workload === 'register';
    throw new UsageError({
      message: `${flagName(name)} does not apply to workload ${workload}`,
      hint: isRegister
        ? 'to check a single register with an initial value, use --model register without --workload'
        : `it applies to ${able.map((one) => one.name).join(', ')}`,
    });
  }
  return settings;
}
