// Outside src/verdict, code may report or display a reason for `unknown`, but not decide by its code.
// Nor may it choose the code of anything that was not tested.

import ts from 'typescript-6';
import { describe, expect, it } from 'vitest';
import { limitLabels } from '../../../src/verdict/limits.ts';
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

/** The codes that mean that something was not tested. */
const UNTESTED: ReadonlySet<string> = new Set([
  ...Object.entries(limitLabels).flatMap(([code, label]) => (label === null ? [] : code)),
  ...Object.entries(reasons).flatMap(([code, { kind }]) => (kind === 'untested' ? code : [])),
  // Their kinds name the cause, which lies in the system or its setup.
  ...['required-operation-missing', 'no-checker', 'data-outside-volumes'],
]);

function stringsIn(node, skips = () => false) {
  if (skips(node)) return [];
  if (ts.isStringLiteralLike(node)) return [node.text];
  const found = [];
  ts.forEachChild(node, (child) => void found.push(...stringsIn(child, skips)));
  return found;
}

/** A runtime reports these as typed facts about itself. They never decide a verdict there. */
const RUNTIME_WARNINGS = parsed('src/runtime/types.ts')
  .statements.filter(
    (node) => ts.isInterfaceDeclaration(node) && node.name.text === 'RuntimeWarning',
  )
  .flatMap((node) => stringsIn(node));

function untestedCodesIn(path, file = parsed(path)) {
  if (EXEMPT.some((prefix) => path.startsWith(prefix))) return [];
  const allowed = path.startsWith('src/runtime/') ? RUNTIME_WARNINGS : [];
  // A type may list codes, because it produces none.
  const values = stringsIn(file, ts.isLiteralTypeNode);
  return values.filter((text) => UNTESTED.has(text) && !allowed.includes(text));
}

describe('a code for something untested', () => {
  it('is chosen only in src/verdict', () => {
    const offenders = productFolders
      .flatMap(sourcesIn)
      .flatMap((path) => untestedCodesIn(path).map((code) => `${path}: ${code}`));
    expect(offenders).toEqual([]);
  });

  it.each([
    ['src/run/x.ts', "run.doubts.push({ code: 'fault-not-carried-out', text });", 1],
    ['src/run/x.ts', "warn(run, { code: isLate ? 'node-behind' : `node-untested`, text });", 2],
    ['src/sweep/x.ts', "const code = 'no-failover' as const;", 1],
    ['src/sweep/x.ts', "warnings.filter(({ code }) => code !== 'action-untested');", 1],
    ['workloads/x.ts', "const codes = { 'no-checker': true };", 1],
    ['src/run/x.ts', "warn(run, { code: 'sync-assumed', text });", 1],
    ['src/runtime/x.ts', "warn({ code: 'nemesis-unavailable', text });", 1],
    ['src/runtime/x.ts', "warn({ code: 'sync-assumed', text });", 0],
    ['src/run/x.ts', "warn(run, { code: 'not-saved', text });", 0],
    ['src/run/x.ts', "type Code = 'no-failover' | 'node-behind';", 0],
  ])('in %s, %s has %i', (path, text, expected) => {
    expect(untestedCodesIn(path, parse(path, text))).toHaveLength(expected);
  });
});
