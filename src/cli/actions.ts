// What the commands do, but for what is as cheap as its record. They are loaded together, once one
// of them is asked for: a chunk for each would be forty files to open, which costs more than the
// bytes that are not needed.

export * as bisectAction from './actions/bisect.ts';
export * as campaignAction from './actions/campaign.ts';
export * as cleanAction from './actions/clean.ts';
export * as compareAction from './actions/compare.ts';
export * as coverageAction from './actions/coverage.ts';
export * as doctorAction from './actions/doctor.ts';
export * as explainAction from './actions/explain.ts';
export * as exportAction from './actions/export.ts';
export * as huntAction from './actions/hunt.ts';
export * as imagesAction from './actions/images.ts';
export * as initAction from './actions/init.ts';
export * as maelstromAction from './actions/maelstrom.ts';
export * as mergeAction from './actions/merge.ts';
export * as observeAction from './actions/observe.ts';
export * as openAction from './actions/open.ts';
export * as replayAction from './actions/replay.ts';
export * as reportAction from './actions/report.ts';
export * as runAction from './actions/run.ts';
export * as runsAction from './actions/runs.ts';
export * as selftestAction from './actions/selftest.ts';
export * as serveAction from './actions/serve.ts';
export * as shrinkAction from './actions/shrink.ts';
export * as submitAction from './actions/submit.ts';
export * as sweepAction from './actions/sweep.ts';
export * as validateAction from './actions/validate.ts';
export * as verifyAction from './actions/verify.ts';
export { planRunCheck } from './check/check-run.ts';
export { modelHistory } from './check/report/model-history.ts';
export { withReport } from './check/report/with-report.ts';
