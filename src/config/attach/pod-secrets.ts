// Checks the references to Secrets in a system's logins, and lists them in its attachment.

import { InputError } from '../../base/errors.ts';
import type { ReadyClientMaker } from '../../clients/ready/ready-client.ts';
import { type SecretUse, secretUses } from '../../clients/secret-reference.ts';
import type { OwnSystem } from '../own.ts';

/** The names that Kubernetes accepts. They become arguments of kubectl. */
const NAME = /^[a-z\d]([-.a-z\d]*[a-z\d])?$/;
const KEY = /^[-.\w]+$/;

/** Throws an `InputError` with the position. */
export function withPodSecrets(own: OwnSystem): OwnSystem {
  const { definition, implementation } = own;
  const uses = [
    ...((definition.client as Partial<ReadyClientMaker> | undefined)?.secrets ?? []),
    ...[definition.http ?? []]
      .flat()
      .flatMap(({ headers, basicAuth }) => secretUses({ ...headers, ...basicAuth }, ['http'])),
  ];
  const [first] = uses;
  if (first === undefined) return own;
  const problem = ({ path }: SecretUse, text: string, hint: string): InputError =>
    new InputError({
      message: `${own.placeOfField(definition.name, ...path)}: ${path.at(-1)}: ${text}`,
      hint,
    });
  const attachment = implementation.kind === 'server' ? implementation.attachment : undefined;
  if (implementation.kind !== 'server' || attachment === undefined || attachment.kind === 'hosts') {
    const hint = `write the value, or take it from the environment with \${NAME}`;
    throw problem(first, 'a Secret needs kubernetes or attach.kubernetes', hint);
  }
  const malformed = uses.find(({ reference: { secret, key, ...others } }) => {
    const isText = typeof secret === 'string' && typeof key === 'string';
    return !(isText && NAME.test(secret) && KEY.test(key) && Object.keys(others).length === 0);
  });
  if (malformed !== undefined) {
    const text = `expected the name and a key of a Secret, got ${JSON.stringify(malformed.reference)}`;
    throw problem(malformed, text, 'write it as { secret: db-app, key: password }');
  }
  const secrets = uses.map(({ reference }) => reference);
  return { ...own, implementation: { ...implementation, attachment: { ...attachment, secrets } } };
}
