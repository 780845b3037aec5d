// Where the boxes and arrows of the drawing of services go. Boxes stand in columns by their distance
// from the clients, and each arrow takes the flattest curve that avoids other boxes and labels.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** `x` and `y` are its centre. */
export type Area = Point & Size;

/** Between two boxes, by their indices. */
export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly label: Size;
}

/** A quadratic Bézier curve. */
export interface Curve {
  readonly start: Point;
  readonly control: Point;
  readonly end: Point;
  readonly label: Area;
}

export const BOX: Size = { width: 160, height: 62 };
const STEP = { x: 310, y: 120 };
/** The distance of a curve's control point from the straight line, in the order of preference. */
const BENDS = [0, 50, -50, 120, -120, 200, -200, 300, -300, 400, -400];
/** How far along its curve a label may be, in the order of preference. */
const LABEL_PLACES = [0.5, 0.33, 0.67, 0.22, 0.78];
const SAMPLES = Array.from({ length: 19 }, (_, index) => (index + 1) / 20);

/** Box 0 is the first column's first box. */
export function placeBoxes(count: number, edges: readonly Edge[]): readonly Area[] {
  const columns = columnsOf(count, edges);
  return columns.map((column, index) => {
    const others = columns.filter((other) => other === column).length - 1;
    const row = columns.slice(0, index).filter((other) => other === column).length;
    return { ...BOX, x: column * STEP.x, y: (row - others / 2) * STEP.y };
  });
}

/** A breadth-first search that ignores directions, restarted for each box that it did not reach. */
function columnsOf(count: number, edges: readonly Edge[]): readonly number[] {
  const columns = new Map<number, number>();
  for (let root = 0; root < count; root++) {
    if (columns.has(root)) continue;
    const isAlone = !edges.some(({ from, to }) => from === root || to === root);
    const last = Math.max(0, ...columns.values());
    const reached = new Map([[root, isAlone && root > 0 ? Math.max(1, last) : 0]]);
    for (const [box, column] of reached) {
      for (const { from, to } of edges) {
        if (from === box && !reached.has(to)) reached.set(to, column + 1);
        if (to === box && !reached.has(from)) reached.set(from, column + 1);
      }
    }
    for (const [box, column] of reached) columns.set(box, column);
  }
  return Array.from({ length: count }, (_, box) => columns.get(box) ?? 0);
}

export function routeEdges(boxes: readonly Area[], edges: readonly Edge[]): readonly Curve[] {
  const curves: Curve[] = [];
  for (const edge of edges) {
    const [from, to] = [boxes[edge.from] as Area, boxes[edge.to] as Area];
    const obstacles = boxes.filter((box) => box !== from && box !== to);
    const labels = curves.map(({ label }) => label);
    const costOf = (curve: Curve): number => {
      const points = SAMPLES.map((t) => ({ ...pointOn(curve, t), width: 8, height: 8 }));
      const isCrossed = (area: Area): boolean => points.some((point) => overlap(point, area));
      const covered = [...boxes, ...labels].filter((area) => overlap(area, curve.label));
      return (
        4 * obstacles.filter(isCrossed).length +
        2 * covered.length +
        labels.filter(isCrossed).length
      );
    };
    const candidates = BENDS.flatMap((bend) =>
      LABEL_PLACES.map((place) => curveBetween(from, to, bend, place, edge.label)),
    );
    const costs = candidates.map(costOf);
    curves.push(candidates[costs.indexOf(Math.min(...costs))] as Curve);
  }
  return curves;
}

/** The smallest area that holds everything. */
export function boundsOf(boxes: readonly Area[], curves: readonly Curve[]): Area {
  const points = curves.flatMap((curve) => SAMPLES.map((t) => pointOn(curve, t)));
  const corners = [...boxes, ...curves.map(({ label }) => label)].flatMap((area) => [
    { x: area.x - area.width / 2, y: area.y - area.height / 2 },
    { x: area.x + area.width / 2, y: area.y + area.height / 2 },
  ]);
  const xs = [...points, ...corners].map(({ x }) => x);
  const ys = [...points, ...corners].map(({ y }) => y);
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
  return {
    x: (left + right) / 2,
    y: (top + bottom) / 2,
    width: right - left,
    height: bottom - top,
  };
}

export function overlap(one: Area, other: Area): boolean {
  return (
    2 * Math.abs(one.x - other.x) < one.width + other.width &&
    2 * Math.abs(one.y - other.y) < one.height + other.height
  );
}

/** Where the line from a box's centre towards a point leaves the box, with a small gap. */
function borderPoint(box: Area, towards: Point): Point {
  const [dx, dy] = [towards.x - box.x, towards.y - box.y];
  const scale = Math.min((box.width / 2 + 3) / Math.abs(dx), (box.height / 2 + 3) / Math.abs(dy));
  return { x: box.x + dx * scale, y: box.y + dy * scale };
}

function curveBetween(from: Area, to: Area, bend: number, place: number, size: Size): Curve {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy);
  const control = {
    x: (from.x + to.x) / 2 + (bend * dy) / length,
    y: (from.y + to.y) / 2 - (bend * dx) / length,
  };
  const path = { start: borderPoint(from, control), control, end: borderPoint(to, control) };
  return { ...path, label: { ...pointOn(path, place), ...size } };
}

function pointOn({ start, control, end }: Omit<Curve, 'label'>, t: number): Point {
  const along = (axis: keyof Point): number =>
    (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * end[axis];
  return { x: along('x'), y: along('y') };
}
