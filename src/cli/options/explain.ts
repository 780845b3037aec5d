// The options of `ordeal explain`.

import { flagRow, type OptionValues, valueRow } from '../command.ts';
import { wholeNumber } from '../option-values.ts';
import { configRow, outRow } from './common.ts';

export const explainOptions = {
  jobs: valueRow<number | null>({
    placeholder: 'n',
    summary: 'sim: worker threads; does not affect the result',
    parse: wholeNumber(1, 256),
    initial: null,
    shown: 'one per CPU',
  }),
  quick: flagRow('sim: skip counterfactual runs; show the cause only if cached'),
  thorough: flagRow('sim: sample branches even if a replay without one fault finds the cause'),
  config: configRow,
  out: outRow,
  json: flagRow('print the result as JSON'),
};

export type ExplainOptions = OptionValues<typeof explainOptions>;
