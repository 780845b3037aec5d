// The default of `--out`. It is not in defaults.ts, which loads all nemeses.

export const DEFAULT_RUNS_DIRECTORY = 'runs';
