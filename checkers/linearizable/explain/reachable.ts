// The states that the operations of a history can reach in any order. If they are few, they stand
// for all that may have happened before the end of a long history.

import type { OperationColumns } from '../../../src/history/columns.ts';
import type { Model } from '../model.ts';
import { OperationClasses } from '../tables/classes.ts';
import { Transitions } from '../tables/transitions.ts';

const STATES_MAX = 64;

/** `undefined` if there are too many. */
export function reachableStates<State>(
  columns: OperationColumns,
  model: Model<State>,
): State[] | undefined {
  const classes = new OperationClasses(model, columns);
  for (let row = 0; row < columns.size; row++) classes.of(row);
  const transitions = new Transitions(classes);
  for (let state = 0; state < transitions.stateCount; state++) {
    for (let id = 0; id < classes.count; id++) {
      transitions.step(state, id);
      if (transitions.stateCount > STATES_MAX) return undefined;
    }
  }
  return Array.from({ length: transitions.stateCount }, (_, state) => transitions.state(state));
}
