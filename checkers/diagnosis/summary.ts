// The sentence that presents the assumption of a diagnosis, as a condition or as a statement.

const OPENINGS = { only: 'The history is valid if ', oneOfSeveral: 'One anomaly disappears if ' };

export function summaryOf(assumption: string, isOnly: boolean): string {
  return (isOnly ? OPENINGS.only : OPENINGS.oneOfSeveral) + assumption;
}

/** Rewords a result of `summaryOf`, which is all that a run stores. Other summaries are statements. */
export function asStatement(summary: string): string {
  const opening = Object.values(OPENINGS).find((each) => summary.startsWith(each));
  if (opening === undefined) return summary;
  return summary.slice(opening.length).replaceAll(', or if ', ', or ').replace(/^the /, 'The ');
}
