// The diagnosis of a file that `ordeal check --model` found invalid.

import type { CheckBudget, Diagnosis } from '../../checkers/checker.ts';
import { type Diagnosed, diagnose } from '../../checkers/diagnosis/diagnose.ts';
import { linearizableClassifier } from '../../checkers/linearizable/diagnosable.ts';
import type { Model } from '../../checkers/linearizable/model.ts';
import type { OperationColumns } from '../history/columns.ts';

export interface FileDiagnosis extends Omit<Diagnosis, 'ops'> {
  /** The operations of the evidence, as their positions in call order. */
  readonly rows: readonly number[];
  /** The source lines of their calls. */
  readonly lines: readonly number[];
}

export interface DiagnosedFile extends Pick<Diagnosed, 'unclassified'> {
  readonly diagnoses: readonly FileDiagnosis[];
}

export interface InvalidFile {
  readonly columns: OperationColumns;
  readonly model: Model<unknown>;
  /** The checker's description of the violation. */
  readonly detail: string;
  /** By source line. */
  readonly nodes: readonly (string | undefined)[];
}

/** Null if no hypothesis fits, or the budget ends before one is found. */
export async function diagnoseFile(
  { columns, model, detail, nodes }: InvalidFile,
  budget: CheckBudget,
): Promise<DiagnosedFile | null> {
  // Several operations may share a source line, so the classifier gets rows in their place.
  const rows = columns.line.map((_, row) => row);
  const lineOf = (row: number): number => columns.line[row] as number;
  const classifier = linearizableClassifier(
    {
      columns: { ...columns, line: rows, returnLine: rows },
      model,
      originAt: (row) => ({ node: nodes[columns.returnLine[row] as number] ?? nodes[lineOf(row)] }),
    },
    [{ kind: 'nonlinearizable', summary: detail }],
  );
  const diagnosed = await diagnose(classifier, budget);
  if (diagnosed === null) return null;
  const diagnoses = diagnosed.diagnoses.map(({ ops, ...diagnosis }) => ({
    ...diagnosis,
    rows: ops,
    lines: [...new Set(ops.map(lineOf))].sort((a, b) => a - b),
  }));
  return { ...diagnosed, diagnoses };
}
