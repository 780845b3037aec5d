// The login that `ordeal init` writes for pods. It refers to a Secret's value, and never contains one.

import type { Json } from '../../base/json.ts';
import { sentenceList } from '../../base/text.ts';
import type { ServerFacts } from '../../clients/ready/server-facts.ts';
import type { SecretKey } from '../../runtime/attachment.ts';
import type { DraftedLogin } from '../compose/draft/draft-client.ts';
import { identify } from '../compose/recognize/identify.ts';
import { inferLogin } from '../compose/recognize/logins.ts';
import type { Input } from './container-inputs.ts';
import type { NamespaceContent } from './objects.ts';
import type { PodContainer } from './pod-containers.ts';

const PASSWORD_NAME = /pass(word)?|(^|[-_])auth$/i;
/** The logins of other programs. */
const NOT_FOR_CLIENTS = /repl|standby|sentinel|metric|exporter|monitor|tls|ssl|store/i;
const NAMING_KEY = /user|database|db|vhost|login|access.?key/i;
/** A shorter value of a Secret may be a part of a password by chance. */
const PART_MIN = 6;
const EXAMPLE = '{ secret: NAME, key: KEY }';

type SecretInput = Input & { readonly source: SecretKey };

export function draftLogin(
  server: ServerFacts,
  nodes: readonly PodContainer[],
  containers: readonly PodContainer[],
  content: NamespaceContent,
): DraftedLogin {
  const sentinels = containers.filter(({ service }) => identify(service)?.kind === 'sentinel');
  const services = [...nodes, ...sentinels].map(({ service }) => service);
  const everywhere = secretInputs(nodes, content);
  // The next namespace has another name.
  const inputs = everywhere.filter(({ source }) => !source.secret.includes(content.name));
  const settings: Record<string, Json> = {};
  const notes: string[] = [];
  const secrets = new Set<string>();
  for (const [name, value] of Object.entries(inferLogin(server, services).settings)) {
    const isSecret = name === 'password' || server.client?.settings?.[name]?.isSecret === true;
    const { source, text } =
      inputs.find(
        ({ text, source }) =>
          text.trim() === value.trim() && (isSecret || NAMING_KEY.test(source.key)),
      ) ?? {};
    const isTemplate = source === undefined && isPlaceholder(value, nodes);
    const reference = isTemplate && name === 'password' ? onlyPassword(nodes) : source;
    if (reference !== undefined) {
      settings[name] = { ...reference };
      secrets.add(reference.secret);
      if (text !== undefined && text !== value)
        notes.push(
          `The value of ${keyText(reference)} has white space around it, which the server drops and the client does not. Remove it from the Secret.`,
        );
    } else if (isTemplate) continue;
    else if (!isSecret) settings[name] = value;
    else if (comesFromSecret(value, nodes, everywhere)) {
      notes.push(
        `The client's ${name} comes from a Secret, but is not the whole value of a Secret with a fixed name, so a config cannot refer to it. Choose a fixed one in your deployment, and set ${name}: \${VARIABLE} in the client.`,
      );
    } else {
      settings[name] = value;
      notes.push(
        `The client's ${name} is in no Secret, so init copied it into the config. If it is confidential, or differs in each deployment, put it in a Secret and write ${name}: ${EXAMPLE}.`,
      );
    }
  }
  return { settings, notes, comment: commentOn(settings, [...secrets], inputs) };
}

/** The values that the nodes receive are first, because other Secrets may have the same ones. */
function secretInputs(
  nodes: readonly PodContainer[],
  { secrets }: NamespaceContent,
): readonly SecretInput[] {
  const received = nodes.flatMap(({ variables, files }) => [
    ...variables.values(),
    ...files.values(),
  ]);
  const all = [...secrets].flatMap(([secret, data]) =>
    [...data].map(([key, text]) => ({ text, source: { secret, key } })),
  );
  const inputs = [...received, ...all].filter((each): each is SecretInput => !!each.source);
  // Several keys may have one value by coincidence.
  const rank = ({ source }: SecretInput): number => Number(NOT_FOR_CLIENTS.test(source.key));
  return inputs.toSorted((a, b) => rank(a) - rank(b));
}

/** Whether a start script replaces it, as with `sed s/PLACEHOLDER/$PASSWORD/`, `printf` or `envsubst`. */
function isPlaceholder(value: string, nodes: readonly PodContainer[]): boolean {
  if (/^(\$[\w(]|%s$|\{\{)|\$\{/.test(value)) return true;
  const replaces = new RegExp(`\\bsed\\b.*\\bs([/|#@])${RegExp.escape(value)}\\1`);
  return nodes.some(({ files, pod }) => {
    const commands = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap(
      ({ command = [], args = [] }) => [...command, ...args],
    );
    return [...commands, ...files.values().map(({ text }) => text)].some((text) =>
      replaces.test(text),
    );
  });
}

/** The key of the nodes' password variables, if they all have the same. */
function onlyPassword(nodes: readonly PodContainer[]): SecretKey | undefined {
  const keys = nodes
    .flatMap(({ variables }) => [...variables])
    .filter(([name]) => PASSWORD_NAME.test(name) && !NOT_FOR_CLIENTS.test(name))
    .flatMap(([, { source }]) => source ?? []);
  return new Set(keys.map(keyText)).size === 1 ? keys[0] : undefined;
}

/** A short password may occur in any certificate by chance, unless a ConfigMap has it too. */
function comesFromSecret(
  value: string,
  nodes: readonly PodContainer[],
  inputs: readonly SecretInput[],
): boolean {
  const isPublic = nodes.some(({ files }) =>
    files.values().some(({ text, source }) => source === undefined && text.includes(value)),
  );
  const isPart = (text: string): boolean => text.length >= PART_MIN && value.includes(text);
  return !isPublic && inputs.some(({ text }) => text.includes(value) || isPart(text.trim()));
}

function keyText({ secret, key }: SecretKey): string {
  return `{ secret: ${secret}, key: ${key} }`;
}

function commentOn(
  settings: Readonly<Record<string, Json>>,
  secrets: readonly string[],
  inputs: readonly SecretInput[],
): string {
  if (secrets.length > 0)
    return `Each run reads the login from the Secret ${sentenceList(secrets)} in its namespace.`;
  if ('password' in settings || 'token' in settings)
    return 'The login comes from the settings of the pods. To use another, set user and password.';
  const likely = inputs.find(({ source }) => PASSWORD_NAME.test(source.key))?.source;
  return `No password was found. If the servers need a login, set user, and password: ${likely ? keyText(likely) : EXAMPLE}.`;
}
