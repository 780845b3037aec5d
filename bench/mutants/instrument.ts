// Finds the mechanical mutants of a bundled system's source, and adds a switch for each. A mutant forces
// one condition of an `if` to false or true, or omits one statement.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript-6';

/** Selects the mutant by its number. One build thus serves all. */
export const SWITCH = 'ORDEAL_BENCH_MUTANT';

/** By system, the folders of `systems/` that hold the code of its nodes. */
const FOLDERS: Readonly<Record<string, readonly string[]>> = {
  'raft-kv': ['raft/core', 'raft/replica'],
  'two-phase-commit': ['two-phase-commit'],
  'lock-server': ['lock-server'],
};
/** These files describe a system to Ordeal, are its client, or serve only a planted bug. */
const NOT_OF_NODES = /^(alerts|bugs|client|index|lazy-sync|moments|settings|status)\.ts$/;

export interface SourceFile {
  readonly system: string;
  /** Below `systems/`. */
  readonly file: string;
}

export interface Instrumented {
  readonly text: string;
  /** They have no line numbers, so that they survive other edits of the file. */
  readonly ids: readonly string[];
}

export function mutableFiles(root: string): readonly SourceFile[] {
  return Object.entries(FOLDERS).flatMap(([system, folders]) =>
    folders.flatMap((folder) =>
      readdirSync(join(root, 'systems', folder))
        .filter((name) => name.endsWith('.ts') && !NOT_OF_NODES.test(name))
        .sort()
        .map((name) => ({ system, file: `${folder}/${name}` })),
    ),
  );
}

export function readSystemFile(root: string, file: string): string {
  return readFileSync(join(root, 'systems', file), 'utf8');
}

/** The mutants get the numbers from `first` on, in the order of their ids. */
export function instrument(file: string, text: string, first = 0): Instrumented {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const ids: string[] = [];
  const seen = new Map<string, number>();
  const insertions: (readonly [position: number, text: string])[] = [];
  const isSelected = (kind: string, node: ts.Node): string => {
    const id = `${file}: ${kind} ${node.getText().replace(/\s+/g, ' ').slice(0, 80).trimEnd()}`;
    const count = (seen.get(id) ?? 0) + 1;
    seen.set(id, count);
    ids.push(count === 1 ? id : `${id} (${count})`);
    return `$mutant === ${first + ids.length - 1}`;
  };
  const visit = (node: ts.Node): void => {
    // A forced switch of a planted bug would be a mistake that a person chose.
    if (ts.isIfStatement(node) && !/bugs?\b/i.test(node.expression.getText())) {
      const { expression } = node;
      const [never, always] = ['never', 'always'].map((kind) => isSelected(kind, expression));
      insertions.push([expression.getStart(), `${never} ? false : ${always} ? true : (`]);
      insertions.push([expression.getEnd(), ')']);
    } else if (ts.isExpressionStatement(node) && !/^(super|assert)/.test(node.getText())) {
      insertions.push([node.getStart(), `{ if (!(${isSelected('omit', node)})) `]);
      insertions.push([node.getEnd(), ' }']);
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  const body = insertions
    .toSorted(([a], [b]) => a - b)
    .reduceRight(
      (out, [position, part]) => out.slice(0, position) + part + out.slice(position),
      text,
    );
  return { text: `const $mutant = Number(globalThis.process?.env.${SWITCH});\n${body}`, ids };
}
