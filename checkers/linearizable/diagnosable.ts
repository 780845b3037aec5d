// Offers the diagnosis of a history that is not linearizable. Its code loads only when it runs.

import type { OperationColumns } from '../../src/history/columns.ts';
import type { CheckResult } from '../checker.ts';
import { type Classification, type Classifier, withClassifier } from '../diagnosis/classifier.ts';
import type { OriginAt } from '../diagnosis/registers/origins.ts';
import type { Model } from './model.ts';

interface Checked {
  readonly columns: OperationColumns;
  readonly model: Model<unknown>;
  readonly originAt?: OriginAt | undefined;
}

export function linearizableClassifier(
  checked: Checked,
  anomalies: Classification['rest'],
): Classifier {
  return async (budget) => {
    const { classifyLinearizable } = await import('../diagnosis/registers/classify.ts');
    return classifyLinearizable({ ...checked, anomalies }, budget);
  };
}

export function withDiagnosis(result: CheckResult, checked: Checked): CheckResult {
  if (result.verdict !== 'invalid') return result;
  return withClassifier(result, linearizableClassifier(checked, result.anomalies));
}
