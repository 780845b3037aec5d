// Outside src/verdict, code may report or display a reason for `unknown`, but not decide by its code.

import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { reasons } from '../../../src/verdict/reasons.ts';
import { parse, parsed, productFolders, sourcesIn } from '../../support/imports.ts';

/** The table itself, and the modules that only display results. */
const EXEMPT = ['src/verdict/', 'src/report/', 'src/cli/maelstrom/results-edn.ts'];

/** These codes are also ordinary words, such as the ending of a sweep. */
const AMBIGUOUS = ['interrupted', 'nondeterminism'];

/** Whether the literal initialises a `code` or `doubts`, or is passed to a reporting function. */
function isReported(node) {
  const { parent } = node;
  if (ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent))
    return parent.initializer === node && ['code', 'doubts'].includes(parent.name.getText());
  if (ts.isCallExpression(parent) || ts.isNewExpression(parent))
    return (
      ts.isStringLiteral(node) &&
      /^(info|Mistakes|warn|note)/.test(parent.expression.getText().split(/[.#]/).at(-1))
    );
  const passesValueOn =
    ts.isAsExpression(parent) ||
    ts.isParenthesizedExpression(parent) ||
    ts.isConditionalExpression(parent) ||
    ts.isArrayLiteralExpression(parent) ||
    (ts.isBinaryExpression(parent) && parent.operatorToken.getText() === '??');
  return passesValueOn && isReported(parent);
}

function decisionsIn(file) {
  const found = [];
  const visit = (node) => {
    if (ts.isTypeNode(node)) return;
    if (ts.isStringLiteralLike(node) && Object.hasOwn(reasons, node.text) && !isReported(node)) {
      const context = (ts.isCaseClause(node.parent) ? node.parent.parent : node).parent.getText();
      const isCode =
        !AMBIGUOUS.includes(node.text) || /\b(code [!=]==|code\)|(codes|doubts)\.)/.test(context);
      if (isCode) found.push(node.text);
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

describe('a reason code', () => {
  it('decides nothing outside src/verdict', () => {
    const offenders = productFolders
      .flatMap(sourcesIn)
      .filter((path) => !EXEMPT.some((prefix) => path.startsWith(prefix)))
      .flatMap((path) => decisionsIn(parsed(path)).map((code) => `${path}: ${code}`));
    expect(offenders).toEqual([]);
  });

  it.each([
    "if (doubt.code === 'no-recovery') stop();",
    "const fatal = ['engine-lost'];",
    "const OUTAGE = 'no-recovery';",
    "const table = { 'disk-full': true };",
    "switch (code) { case 'interrupted': }",
    "end.doubts.includes('interrupted');",
    "has(run, 'no-failover');",
  ])('is found in: %s', (text) => {
    expect(decisionsIn(parse('x.ts', text))).toHaveLength(1);
  });
});
