// Latency, rate, clock offsets and what checkers measured, over the whole run. Their numbers stand
// in the tables around them.

import { useEffect, useRef, useState } from 'preact/hooks';
import type { OperationTable } from '../format/operations.ts';
import type { PageModel } from '../page-model.ts';
import { Tick } from './fields.tsx';
import { onSchemeChange, type Palette } from './palette.ts';
import { makePlot, type PlotSeries } from './plot.ts';
import { latencyPoints, type Period, percentiles, rates } from './series.ts';
import { shown } from './shown.ts';
import type { Store } from './store.ts';

const POINTS_MAX = 6000;
const TITLE_LENGTH_MAX = 200;

type LineStyle = Pick<PlotSeries, 'color' | 'dash'>;

export function Plots({
  model,
  table,
  store,
}: {
  readonly model: PageModel;
  readonly table: OperationTable;
  readonly store: Store;
}) {
  const [chosen, setChosen] = useState<PageModel['metrics']>([]);
  if (table.size === 0) return <p class="hint">There are no operations to plot.</p>;
  return (
    <div class="plots">
      <Plot
        title="Latency of successful operations"
        unit="ms"
        logarithmic={true}
        model={model}
        store={store}
        series={() => latencySeries(table, model)}
      />
      <Plot
        title="Completions per second"
        unit="/s"
        logarithmic={false}
        model={model}
        store={store}
        series={() => rateSeries(table, model)}
      />
      {model.clocks.length > 0 && (
        <Plot
          title="Measured clock offsets"
          unit="ms"
          logarithmic={false}
          model={model}
          store={store}
          series={() => clockSeries(model)}
        />
      )}
      {[...model.overTime, ...chosen].map((measured) => (
        <Plot
          key={measured.title}
          title={measured.title}
          unit={measured.unit}
          logarithmic={false}
          model={model}
          store={store}
          series={() => measuredSeries(measured)}
        />
      ))}
      {model.metrics.length > 0 && (
        <MetricChoice all={model.metrics} chosen={chosen} onChange={setChosen} />
      )}
    </div>
  );
}

function MetricChoice({
  all,
  chosen,
  onChange,
}: {
  readonly all: PageModel['metrics'];
  readonly chosen: PageModel['metrics'];
  readonly onChange: (chosen: PageModel['metrics']) => void;
}) {
  return (
    <details id="metrics">
      <summary>Plot node metrics ({all.length})</summary>
      <div class="controls">
        {all.map((metric) => (
          <Tick
            key={metric.title}
            checked={chosen.includes(metric)}
            onChange={(isOn) =>
              onChange(isOn ? [...chosen, metric] : chosen.filter((each) => each !== metric))
            }
          >
            {shown(metric.title, TITLE_LENGTH_MAX)}
          </Tick>
        ))}
      </div>
    </details>
  );
}

/** How far the failure was decided, moment by moment. */
export function FuturesPlot({
  model,
  store,
}: {
  readonly model: PageModel;
  readonly store: Store;
}) {
  return (
    <div class="plots">
      <Plot
        title="Failing branches"
        unit="%"
        logarithmic={false}
        model={model}
        store={store}
        series={() => futuresSeries(model)}
      />
    </div>
  );
}

function Plot({
  title,
  unit,
  logarithmic,
  model,
  store,
  series,
}: {
  readonly title: string;
  readonly unit: string;
  readonly logarithmic: boolean;
  readonly model: PageModel;
  readonly store: Store;
  readonly series: () => readonly PlotSeries[];
}) {
  const host = useRef<HTMLDivElement>(null);
  const [version, setVersion] = useState(0);
  useEffect(() => onSchemeChange(() => setVersion((before) => before + 1)), []);
  useEffect(() => {
    const element = host.current;
    if (element === null) return;
    let width = 0;
    let remove = (): void => undefined;
    const observer = new ResizeObserver(() => {
      if (element.clientWidth === 0 || element.clientWidth === width) return;
      width = element.clientWidth;
      remove();
      remove = makePlot({ host: element, model, store, series: series(), unit, logarithmic });
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
      remove();
    };
  }, [version]);
  return (
    <figure>
      <figcaption>{shown(title, TITLE_LENGTH_MAX)}</figcaption>
      <div class="plot" ref={host} />
    </figure>
  );
}

function latencySeries(table: OperationTable, period: Period): PlotSeries[] {
  const points = latencyPoints(table, period, POINTS_MAX);
  const { times, columns } = percentiles(table, period);
  const line = (name: string, style: LineStyle): PlotSeries => {
    return { label: name, times, values: columns[name] ?? [], form: 'line', ...style };
  };
  return [
    {
      label: 'operation',
      color: (palette) => `${palette.ok}66`,
      times: points.times,
      values: points.values,
      form: 'points',
    },
    line('p50', { color: (palette) => palette.text }),
    line('p95', { color: (palette) => palette.unknown, dash: [6, 3] }),
    line('p99', { color: (palette) => palette.accent, dash: [2, 3] }),
  ];
}

function rateSeries(table: OperationTable, period: Period): PlotSeries[] {
  const { times, columns } = rates(table, period);
  const line = (name: string, label: string, style: LineStyle): PlotSeries => {
    return { label, times, values: columns[name] ?? [], form: 'line', ...style };
  };
  return [
    line('ok', 'ok', { color: (palette) => palette.ok }),
    line('fail', 'failed', { color: (palette) => palette.fail, dash: [6, 3] }),
    line('unknown', 'unknown', { color: (palette) => palette.unknown, dash: [2, 3] }),
  ];
}

function futuresSeries({ futures }: PageModel): PlotSeries[] {
  const times = futures.map(({ at }) => at / 1e6);
  const line = (label: string, values: readonly number[], style: LineStyle): PlotSeries => {
    return { label, times, values, form: 'line', ...style };
  };
  const bound: LineStyle = { color: (palette) => palette.dim, dash: [2, 3] };
  return [
    line(
      'fail',
      futures.map(({ percent }) => percent),
      { color: (palette) => palette.accent },
    ),
    line(
      'at least',
      futures.map(({ low }) => low),
      bound,
    ),
    line(
      'at most',
      futures.map(({ high }) => high),
      bound,
    ),
  ];
}

const colors: readonly ((palette: Palette) => string)[] = [
  (palette) => palette.ok,
  (palette) => palette.accent,
  (palette) => palette.unknown,
  (palette) => palette.text,
  (palette) => palette.fail,
];
const dashes: readonly (readonly number[])[] = [[], [6, 3], [2, 3], [8, 2, 2, 2], [12, 4]];

/** Lines of one kind, told apart. */
const styleOf = (index: number): LineStyle => ({
  color: colors[index % colors.length]!,
  dash: dashes[index % dashes.length]!,
});

function clockSeries({ nodes, clocks }: PageModel): PlotSeries[] {
  return nodes.map((node, index): PlotSeries => {
    const own = clocks.filter((sample) => sample.node === node);
    return {
      label: node,
      times: own.map(({ time }) => time / 1e6),
      values: own.map(({ offsetMs }) => offsetMs),
      form: 'line',
      ...styleOf(index),
    };
  });
}

function measuredSeries({ times, lines }: PageModel['overTime'][number]): PlotSeries[] {
  const seconds = times.map((time) => time / 1e6);
  return Object.entries(lines).map(([label, values], index): PlotSeries => {
    return { label: shown(label, 40), times: seconds, values, form: 'steps', ...styleOf(index) };
  });
}
