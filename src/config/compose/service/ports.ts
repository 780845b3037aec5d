// The TCP ports on which a service listens, as far as the project shows them.

import type { ServerSource } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import { usualPorts } from '../recognize/known-images.ts';
import type { ComposeContext } from '../types.ts';
import { imagePorts } from './exposed-ports.ts';

const RANGE_MAX = 100;

/** `words` are the service's entry point and command. */
export function readPorts(
  service: ComposeValue,
  source: ServerSource | undefined,
  words: readonly string[],
  { findings }: ComposeContext,
): readonly number[] {
  const published = service.field('ports')?.items() ?? [];
  const [first] = published;
  if (
    first !== undefined &&
    published.some((each) => each.isMap || each.scalar?.text.includes(':'))
  ) {
    findings.note(first, 'no port is published on the host: clients reach the nodes directly');
  }
  const listed = findings.each(
    [...published, ...(service.field('expose')?.items() ?? [])],
    containerPorts,
  );
  if (listed.length > 0) return [...new Set(listed)];
  if (source?.kind === 'image') return usualPorts(source.name, words);
  return source?.kind === 'build' ? imagePorts(source) : [];
}

/** `80`, `8080:80`, `127.0.0.1:8080:80/tcp`, `3000-3005` */
function containerPorts(at: ComposeValue): readonly number[] {
  const target = at.field('target') ?? at;
  const [, from, to = from, suffix = 'tcp'] =
    /(?:^|:)(\d{1,5})(?:-(\d{1,5}))?(?:\/(tcp|udp|sctp))?$/i.exec(target.text()) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (!(first >= 1 && last <= 65_535 && first <= last))
    throw target.invalid('a port such as "8080" or "8080:80"');
  if ((at.field('protocol')?.text() ?? suffix).toLowerCase() !== 'tcp') return [];
  if (last - first >= RANGE_MAX) {
    at.parts.origin.findings.note(
      at,
      `clients can use only the first ${RANGE_MAX} ports of this range`,
    );
  }
  return Array.from({ length: Math.min(last - first + 1, RANGE_MAX) }, (_, index) => first + index);
}
