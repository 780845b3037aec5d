// The views, as the view service replicates them. A view names a primary and its backups, and is
// *established* once all of them have joined it, with the state of that primary. Before that, only
// the members of the view that was established last are known to have everything. So it is from
// these that each primary is chosen, however many views were named since and never came about
// (Lamport, Malkhi and Zhou, "Vertical Paxos and Primary-Backup Replication", 2009, Vertical
// Paxos II).
//
//   view 3  n4 with n5, n6   established
//   view 4  n5 with n6       named when n4 fell silent; n5 falls silent before n6 has its state
//   view 5  n6               named next: n6 has everything too, as a member of view 3

import type { Json } from '../../src/base/json.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { StateMachine } from '../replicated/machine.ts';

export type View = {
  /** Views count from 1. In view 0, the beginning, all have the same: nothing. */
  readonly number: number;
  /** Null in view 0 alone. */
  readonly primary: NodeId | null;
  readonly backups: readonly NodeId[];
};

export const membersOf = ({ primary, backups }: View): readonly NodeId[] =>
  primary === null ? backups : [primary, ...backups];

/** The latest view, and the latest that was established. */
export type Views = { readonly named: View; readonly established: View };

/** Void where another view was named meanwhile. */
export type ViewCommand = { readonly name: View } | { readonly establish: number };

export class ViewMachine implements StateMachine {
  readonly size = 1;
  readonly #bugs: ReadonlySet<string>;
  views: Views;

  constructor(dataNodes: readonly NodeId[], bugs: ReadonlySet<string>) {
    const beginning: View = { number: 0, primary: null, backups: dataNodes };
    this.views = { named: beginning, established: beginning };
    this.#bugs = bugs;
  }

  mayLead(node: NodeId | null): boolean {
    const hasAll = node !== null && membersOf(this.views.established).includes(node);
    return hasAll || this.#bugs.has('any-successor');
  }

  apply(_index: number, data: Json): Json {
    const command = data as ViewCommand;
    const { named } = this.views;
    if ('establish' in command) {
      if (command.establish === named.number) this.views = { named, established: named };
    } else if (command.name.number === named.number + 1 && this.mayLead(command.name.primary)) {
      this.views = { ...this.views, named: command.name };
    }
    return null;
  }

  snapshot(): Json {
    return this.views;
  }

  restore(state: Json): void {
    this.views = state as Views;
  }
}
