// Draws services as boxes and their links as arrows, with a square for each fault.

import { clip } from '../../../base/text.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import { type Content, type Markup, markup, nothing } from '../markup.ts';
import {
  type Area,
  boundsOf,
  type Curve,
  type Edge,
  type Point,
  placeBoxes,
  routeEdges,
  type Size,
} from './service-layout.ts';

export type DrawnFault = Pick<FaultRecord, 'id' | 'kind'>;

export interface DrawnService {
  readonly name: string;
  readonly isNode: boolean;
  readonly remarks: readonly string[];
  readonly faults: readonly DrawnFault[];
}

export interface DrawnLink {
  /** Null for the clients. */
  readonly from: string | null;
  readonly to: string;
  readonly ports: readonly number[];
  readonly faults: readonly DrawnFault[];
}

const CLIENTS: DrawnService = { name: 'clients', isNode: false, remarks: [], faults: [] };
/** A larger system is only listed. */
const SERVICES_MAX = 30;
const LINKS_MAX = 60;
const NAME_LENGTH_MAX = 21;
const PORTS_LENGTH_MAX = 16;
const SQUARES_MAX = 7;
const SQUARE_STEP = 11;
const MARGIN = 8;

export function servicesDrawing(
  services: readonly DrawnService[],
  used: readonly DrawnLink[],
): Markup {
  const members = used.some(({ from }) => from === null) ? [CLIENTS, ...services] : services;
  const indexOf = (name: string | null): number =>
    name === null ? 0 : members.findLastIndex((member) => member.name === name);
  const links = mergeOpposites(used).filter(
    ({ from, to }) => indexOf(from) >= 0 && indexOf(to) >= 0 && from !== to,
  );
  if (services.length === 0 || services.length > SERVICES_MAX || links.length > LINKS_MAX) {
    return nothing;
  }
  const edges = links.map(
    (link): Edge => ({ from: indexOf(link.from), to: indexOf(link.to), label: labelSize(link) }),
  );
  const areas = placeBoxes(members.length, edges);
  const curves = routeEdges(areas, edges);
  const bounds = boundsOf(areas, curves);
  const [width, height] = [r(bounds.width + 2 * MARGIN), r(bounds.height + 2 * MARGIN)];
  const viewBox = `${r(bounds.x - width / 2)} ${r(bounds.y - height / 2)} ${width} ${height}`;
  return markup`
<div class="scroll" tabindex="0" role="group" aria-label="Drawing of the services"><svg class="services" viewBox="${viewBox}" width="${width}" height="${height}" role="img" aria-label="The services and links of the table below"><defs><marker id="link-arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="6" markerHeight="6" orient="auto-start-reverse"><path d="M0 0L8 4L0 8Z"/></marker></defs>${[
    links.map((link, index) => arrow(link, curves[index] as Curve)),
    links.map((link, index) => label(link, (curves[index] as Curve).label)),
    members.map((member, index) => box(member, areas[index] as Area)),
  ]}</svg></div>`;
}

interface MergedLink extends DrawnLink {
  readonly isMutual: boolean;
}

/** Two services that connect to each other share one arrow, since faults act on both links. */
function mergeOpposites(links: readonly DrawnLink[]): readonly MergedLink[] {
  return links.flatMap((link, index) => {
    const back = links.findIndex(({ from, to }) => from === link.to && to === link.from);
    if (back >= 0 && back < index) return [];
    const ports = [...new Set([...link.ports, ...(links[back]?.ports ?? [])])];
    return [{ ...link, ports, isMutual: back >= 0 }];
  });
}

function arrow({ faults, isMutual }: MergedLink, { start, control, end }: Curve): Markup {
  const path = `M${r(start.x)} ${r(start.y)}Q${r(control.x)} ${r(control.y)} ${r(end.x)} ${r(end.y)}`;
  return markup`
<path class="link${faults.length === 0 && ' spared'}" d="${path}" marker-end="url(#link-arrow)"${isMutual && markup` marker-start="url(#link-arrow)"`}/>`;
}

function portsText({ ports }: DrawnLink): string {
  return clip(ports.map((port) => `:${port}`).join(' '), PORTS_LENGTH_MAX);
}

/** The ports are on one line and the faults on the next. */
function labelSize(link: DrawnLink): Size {
  const widths = [7 * portsText(link).length, squaresWidth(link.faults)].filter((one) => one > 0);
  if (widths.length === 0) return { width: 0, height: 0 };
  return { width: Math.max(...widths) + 10, height: 14 * widths.length + 4 };
}

function label(link: DrawnLink, area: Area): Markup {
  if (area.width === 0) return nothing;
  const top = area.y - area.height / 2;
  return markup`
<g class="link-label">${rectangle(area)}<text x="${r(area.x)}" y="${r(top + 13)}" text-anchor="middle">${portsText(link)}</text>${squares(link.faults, { x: area.x, y: top + area.height - 9 })}</g>`;
}

function box({ name, isNode, remarks, faults }: DrawnService, area: Area): Markup {
  const lines = 1 + Math.min(1, remarks.length) + Math.min(1, faults.length);
  const [x, first] = [r(area.x), r(area.y - 8 * (lines - 1))];
  return markup`
<g class="service${!isNode && ' outside'}"><title>${name}</title>${rectangle(area)}<text x="${x}" y="${first + 4}" text-anchor="middle" class="label">${clip(name, NAME_LENGTH_MAX)}</text><text x="${x}" y="${first + 19}" text-anchor="middle" class="small">${remarks.join(', ')}</text>${squares(faults, { x, y: first + 16 * (lines - 1) })}</g>`;
}

function rectangle({ x, y, width, height }: Area): Markup {
  return markup`<rect class="frame" x="${r(x - width / 2)}" y="${r(y - height / 2)}" width="${width}" height="${height}" rx="6"/>`;
}

function moreText(faults: readonly DrawnFault[]): string {
  return faults.length > SQUARES_MAX ? `+${faults.length - SQUARES_MAX}` : '';
}

function squaresWidth(faults: readonly DrawnFault[]): number {
  return SQUARE_STEP * Math.min(faults.length, SQUARES_MAX) + 7 * moreText(faults).length;
}

function squares(faults: readonly DrawnFault[], centre: Point): Content {
  const left = centre.x - squaresWidth(faults) / 2 + 1;
  const shown = faults
    .slice(0, SQUARES_MAX)
    .map(
      ({ id, kind }, index) =>
        markup`<g class="band ${kind}"><title>${id} ${kind}</title><rect class="edge" x="${r(left + index * SQUARE_STEP)}" y="${r(centre.y - 4.5)}" width="9" height="9" rx="2"/></g>`,
    );
  const more = markup`<text class="small" x="${r(left + SQUARES_MAX * SQUARE_STEP)}" y="${r(centre.y + 3.5)}">${moreText(faults)}</text>`;
  return [shown, faults.length > SQUARES_MAX && more];
}

/** Pixels to a tenth. */
function r(value: number): number {
  return Math.round(10 * value) / 10;
}
