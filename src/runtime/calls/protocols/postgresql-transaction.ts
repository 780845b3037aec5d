// Tracks the transaction that a PostgreSQL session will be in when its next request runs.

import type { Statement } from './sql.ts';

export class PostgresTransaction {
  /** `idle` also stands for an unknown state. */
  state: 'idle' | 'open' | 'aborted' = 'idle';
  hasWritten = false;
  isSerializableByDefault = false;
  #isSerializable = false;

  get canConflictAtCommit(): boolean {
    return this.state === 'open' && this.#isSerializable && this.hasWritten;
  }

  /** Takes the status of a ReadyForQuery after which no request is pending. */
  confirm(status: string): void {
    if (status === 'I') this.#end();
    else this.state = status === 'T' ? 'open' : 'aborted';
  }

  /** Returns whether the statements have no lasting effect before a later commit. */
  run(statements: readonly Statement[]): boolean {
    let isContained = statements.length > 0;
    for (const { name, role, isolation, isTransactional } of statements) {
      if (role !== 'begin') isContained &&= this.state !== 'idle' && isTransactional === true;
      else if (this.state === 'idle')
        [this.state, this.#isSerializable] = ['open', this.isSerializableByDefault];
      if (isolation?.scope === 'session') this.isSerializableByDefault = isolation.isSerializable;
      else if (isolation !== undefined) this.#isSerializable = isolation.isSerializable;
      if (!isTransactional && !/^(BEGIN|SELECT)/.test(name)) this.#end();
      else if (this.state === 'open' && role === 'write' && !name.endsWith('SAVEPOINT'))
        this.hasWritten = true;
    }
    return isContained;
  }

  #end(): void {
    [this.state, this.hasWritten] = ['idle', false];
  }
}
