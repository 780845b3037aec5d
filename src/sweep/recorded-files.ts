// The files that the sweep of a recorded command adds.

/** In the directory of the sweep. */
export const RECORDED_CONFIG = 'recorded.yaml';
export const FAILED_REPLAYS = 'failed-replays.yaml';
/** In the run of a violation. */
export const REGRESSION_CONFIG = 'regression.yaml';
