// Reads the ports of a proxy from its HAProxy or nginx config.

export interface Listener {
  readonly port: number;
  /** The ports of the servers behind it, as far as they are known. */
  readonly targets: readonly number[];
  /** Whether its name or health check shows that it leads to replicas. */
  readonly isReadOnly: boolean;
  /** Whether its health check selects the primary. */
  readonly isPrimary: boolean;
}

const SECTION = /^(?=[ \t]*(?:(?:listen|frontend|backend|upstream)[ \t]+[a-z_]|server[ \t]*\{))/im;
const BIND = /^[ \t]*(?:bind|listen(?:[ \t]+[a-z_]\S*)?)[ \t]+(?:\S*:)?(\d{1,5})(?![\w.])/gim;
const TARGET = /^[ \t]*server[ \t].*?:(\d+)/gm;
const BACKEND = /\b(?:default_backend|proxy_pass)[ \t]+(?:\w+:\/\/)?([\w.-]+)/;
/** The paths of Patroni's health checks. Those of `read-only` accept the primary too. */
const STANDBY_CHECK = /\s\/(replica|read-only|a?sync(hronous)?|quorum|standby[-_]leader)\b/;
const PRIMARY_CHECK = /\s\/(primary|master|leader|read-write)\b/;
export const READ_ONLY: RegExp =
  /(^|[-_])(ro|read(er|only)?|replica|standby|slave)s?($|[-_](?!write))/i;

function nameOf(section: string): string {
  return section.trim().split(/[\s{]+/, 2)[1] ?? '';
}

export function listenersIn(config: string): readonly Listener[] {
  const sections = config.split(SECTION);
  const named = new Map(sections.map((section) => [nameOf(section), section]));
  return sections.flatMap((section) => {
    const text = `${section}\n${named.get(BACKEND.exec(section)?.[1] ?? '?') ?? ''}`;
    const targets = [...text.matchAll(TARGET)].map(([, port]) => Number(port));
    const isReadOnly = READ_ONLY.test(nameOf(section)) || STANDBY_CHECK.test(text);
    return [...section.matchAll(BIND)].map(([, port]) => ({
      port: Number(port),
      targets,
      isReadOnly,
      isPrimary: PRIMARY_CHECK.test(text),
    }));
  });
}
