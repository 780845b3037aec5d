// A strict compare-and-set register of JSON values that also supports `delete` and `append`. An
// absent key reads as null. An append must be refused exactly if the value is neither null nor a list.

import { canonicalJson, type Json } from '../../../src/base/json.ts';
import { type Model, outcomeNote } from '../model.ts';
import { casRegister } from './register.ts';
import { unknownFunction } from './same-json.ts';

const FUNCTIONS = ['read', 'write', 'cas', 'append', 'delete'];

export function jsonRegister(): Model<Json> {
  const register = casRegister({ strict: true });
  return {
    name: 'json-register',
    strict: true,
    initial: () => null,
    step(state, operation) {
      const { f, input = null, outcome } = operation;
      if (f === 'delete') return outcome === 'refused' ? state : null;
      if (f !== 'append') return register.step(state, operation);
      const list = state ?? [];
      if (!Array.isArray(list)) return outcome === 'refused' ? state : undefined;
      return outcome === 'refused' ? undefined : [...list, input];
    },
    identify: canonicalJson,
    observes: ({ f, outcome }) => f === 'read' || outcome === 'refused',
    complaint: ({ f }) => unknownFunction('JSON register', f, FUNCTIONS),
    describeOperation({ f, input, output, outcome }) {
      if (f === 'read') return `read → ${JSON.stringify(output)}`;
      return `${f === 'delete' ? f : `${f} ${JSON.stringify(input)}`}${outcomeNote(outcome)}`;
    },
    describeState: (state) => JSON.stringify(state),
  };
}
