// The services of a run, the links that carried traffic, and the faults on each: a drawing, and the
// same facts as a table.

import type { ServiceResults } from '../../results/run.ts';
import { abridged, gapNs } from '../faults.ts';
import { type DrawnFault, type DrawnLink, servicesDrawing } from './drawings/services.ts';
import { type Content, type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';

export function servicesSection({
  results,
  brokeAtNs = null,
}: Pick<ReportData, 'results'> & Partial<Pick<ReportData, 'brokeAtNs'>>): Markup {
  if (results?.services === undefined) return nothing;
  const { all, links, clients, faultsOnUnusedLinks } = results.services;
  const byId = new Map(results.faults.map((fault) => [fault.id, fault]));
  const faultsOf = (ids: readonly string[]): readonly DrawnFault[] =>
    ids.flatMap((id) => byId.get(id) ?? []);
  const { services } = results;
  const boxes = all.map(({ name, isNode, faults }) => ({
    name,
    isNode,
    remarks: remarksOn(name, isNode, services),
    faults: faultsOf(faults),
  }));
  const arrows: readonly DrawnLink[] = [
    ...clients.map(({ to, faults }) => ({ from: null, to, ports: [], faults: faultsOf(faults) })),
    ...links.map((link) => ({ ...link, faults: faultsOf(link.faults) })),
  ];
  const gapOf = ({ id }: DrawnFault): number => {
    const fault = byId.get(id);
    return fault && brokeAtNs !== null ? gapNs(fault, brokeAtNs, brokeAtNs) : 0;
  };
  // The drawing has room for only a few faults on each service and link.
  const nearestFirst = <Part extends Pick<DrawnLink, 'faults'>>(part: Part): Part => ({
    ...part,
    faults: part.faults.toSorted((a, b) => gapOf(a) - gapOf(b)),
  });
  const rows = [
    ...boxes.map(({ name, remarks, faults }) => row(name, remarks.join(', '), faults)),
    ...arrows.map(({ from, to, ports, faults }) =>
      row(`${from ?? 'clients'} → ${to}`, portsText(ports), faults),
    ),
  ];
  return markup`
<section id="services" aria-labelledby="services-title">
<h2 id="services-title">Services and links</h2>
<p class="hint">An arrow points from the side that opened a TCP connection to the side that accepted it. Each square is one fault, in the colour of its kind${brokeAtNs !== null && '; those nearest to the violation come first'}. A dashed link received no fault.</p>
${servicesDrawing(boxes.map(nearestFirst), arrows.map(nearestFirst))}
<div class="scroll" tabindex="0" role="group" aria-label="Faults on each service and link"><table>
<thead><tr><th scope="col">Service or link</th><th scope="col">Details</th><th scope="col">Faults</th></tr></thead>
<tbody>${rows}</tbody>
</table></div>
${faultsOnUnusedLinks.length > 0 && markup`<p>Network faults on links that carried no traffic: ${faultList(faultsOf(faultsOnUnusedLinks))}</p>`}
</section>`;
}

function remarksOn(name: string, isNode: boolean, services: ServiceResults): readonly string[] {
  return [
    ...(isNode ? [] : ['not a node']),
    ...(services.withoutFault.includes(name) ? ['no fault'] : []),
    ...(services.withoutRequest.includes(name) ? ['no request'] : []),
  ];
}

function portsText(ports: readonly number[]): string {
  return ports.length === 0 ? '' : `${ports.length === 1 ? 'port' : 'ports'} ${ports.join(', ')}`;
}

function row(name: string, details: string, faults: readonly DrawnFault[]): Markup {
  return markup`
<tr><th scope="row">${name}</th><td class="words">${details}</td><td class="words">${faultList(faults)}</td></tr>`;
}

function faultList(faults: readonly DrawnFault[]): Content {
  if (faults.length === 0) return 'none';
  return abridged(
    faults,
    (kept) => kept.map(namedFault),
    (text) => markup`${text} `,
  );
}

function namedFault({ id, kind }: DrawnFault): Markup {
  return markup`<span class="named-fault"><span class="swatch ${kind}" aria-hidden="true"></span>${id} ${kind}</span> `;
}
