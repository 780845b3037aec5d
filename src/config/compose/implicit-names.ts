// Host names that resolve under Compose although no service declares them. They become aliases.

import { basename } from 'node:path';
import { attachmentsOf, isExternal } from './service/networks.ts';
import type { ComposeContext, ComposeService } from './types.ts';

/** A declared name always keeps its owner. */
export function withImplicitNames(
  services: readonly ComposeService[],
  context: ComposeContext,
): readonly ComposeService[] {
  const { findings } = context;
  const declared = new Set(services.flatMap(declaredNames));
  const domains = findings.each(services, ({ at }) =>
    (at.field('dns_search')?.oneOrMore() ?? []).map((one) => `.${one.text().replace(/\.$/, '')}`),
  );
  const links = findings.each(services, ({ at }) =>
    (at.field('external_links')?.items() ?? []).flatMap((link) => {
      const [target = '', alias = target] = link.text().split(':');
      if (declared.has(target)) return [{ target, alias }];
      findings.note(link, 'this external link is ignored: a run reaches only its own containers');
      return [];
    }),
  );
  // Generated names depend on the folder's name, which must not affect a project that uses none.
  const words = new Set(services.flatMap(wordsIn));
  const isUsed = (name: string): boolean => words.has(name) && !declared.has(name);
  const project = projectName(context);
  return services.map((service) => {
    const own = declaredNames(service);
    const networks = findings.attempt(() => networkNames(service, project, context)) ?? [];
    const usedForms = (name: string): readonly string[] =>
      [name, ...networks.map((network) => `${name}.${network}`)].filter(isUsed);
    const added = [
      ...own.flatMap(usedForms),
      ...links.flatMap(({ target, alias }) => (own.includes(target) ? alias : [])),
      ...domains.flatMap((domain) =>
        own.flatMap((name) => (name.endsWith(domain) ? name.slice(0, -domain.length) : [])),
      ),
    ].filter((name) => !declared.has(name));
    const replicaAliases = Array.from({ length: service.replicas }, (_, index) =>
      // Compose 1 used underscores.
      ['-', '_'].flatMap((separator) =>
        usedForms([project, service.name, index + 1].join(separator)),
      ),
    );
    return { ...service, aliases: [...new Set([...service.aliases, ...added])], replicaAliases };
  });
}

function declaredNames({ name, hostname = name, aliases }: ComposeService): readonly string[] {
  return [name, hostname, ...aliases];
}

function wordsIn({ process }: ComposeService): readonly string[] {
  const { args, env, files, healthcheck = [], container } = process;
  const texts = [
    ...(container?.entrypoint ?? []),
    ...args,
    ...healthcheck,
    ...Object.values(env),
    ...Object.values(files),
  ];
  return texts.flatMap((text) => text.match(/[\w.-]+/g) ?? []);
}

function projectName({ tree, environment }: ComposeContext): string {
  const name =
    environment['COMPOSE_PROJECT_NAME'] ||
    tree.field('name')?.scalar?.text ||
    basename(tree.parts.origin.folder);
  return name
    .toLowerCase()
    .replace(/[^\w-]/g, '')
    .replace(/^[_-]+/, '');
}

/** The names that Compose would give to the networks of a service. */
function networkNames(
  { at }: ComposeService,
  project: string,
  { tree }: ComposeContext,
): readonly string[] {
  const keys = attachmentsOf(at).map(({ key }) => key);
  return (keys.length === 0 ? ['default'] : keys).map((key) => {
    const network = tree.field('networks')?.field(key);
    const name = network?.field('name') ?? network?.field('external')?.field('name');
    return name?.scalar?.text ?? (isExternal(network) ? key : `${project}_${key}`);
  });
}
