// The knowledge of a server is in its folder, so the shared code never decides by a server's name.

import ts from 'typescript-6';
import { describe, expect, it } from 'vitest';
import { servers } from '../../../src/registry/servers.ts';
import { parse, parsed, sourcesIn } from '../../support/imports.ts';

const OTHER_NAMES = 'postgres patroni spilo repmgr valkey mongo maria galera wsrep minio scylla';
const NAME = new RegExp(
  [...servers.map(({ name }) => name), ...OTHER_NAMES.split(' ')].join('|'),
  'i',
);

function decides(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isRegularExpressionLiteral(node) || ts.isCaseClause(parent)) return true;
  // `mongo` and `redis` are also the keys of steps.
  if (ts.isBinaryExpression(parent))
    return (
      /^[!=]==$/.test(parent.operatorToken.getText()) && !parent.left.getText().endsWith('.key')
    );
  if (ts.isArrayLiteralExpression(parent)) return ts.isPropertyAccessExpression(parent.parent);
  return (
    ts.isCallExpression(parent) &&
    /(includes|sWith|has|serverNamed)$/.test(parent.expression.getText())
  );
}

function conditionsIn(node: ts.Node, found: string[] = []): readonly string[] {
  if (ts.isLiteralExpression(node) && NAME.test(node.text) && decides(node)) found.push(node.text);
  node.forEachChild((child) => void conditionsIn(child, found));
  return found;
}

describe("a server's name", () => {
  it('is in no condition of the config readers or the ready client', () => {
    const files = ['src/config', 'src/clients/ready'].flatMap(sourcesIn);
    expect(files.filter((path) => conditionsIn(parsed(path)).length > 0)).toEqual([]);
  });

  it.each([
    "name === 'etcd'",
    "switch (name) { case 'redis': }",
    '/galera/.test(image)',
    "['kafka'].includes(name)",
    "image.startsWith('mongo')",
  ])('would be noticed in %s', (text) => {
    expect(conditionsIn(parse('example.ts', text))).toHaveLength(1);
  });
});
