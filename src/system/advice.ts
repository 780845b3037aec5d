// A setting that permits a finding. Advice never changes a verdict.

/** Explains a finding by a setting of the server or its client. */
export interface Advice {
  /** The ids or signatures of the findings that it explains, such as `lost-write`. */
  readonly findings: readonly string[];
  /** It explains only a finding under one of these kinds of fault, such as `power`. Default: any. */
  readonly faults?: readonly string[];
  /** The setting and its remedy, as sentences. `{value}` stands for the value that the driver read. */
  readonly text: string;
  /** The URL of the server's documentation on it. */
  readonly source: string;
  /** No setting prevents the finding. Such advice is shown only if no other advice fits. */
  readonly isDocumented?: boolean;
}

/** Advice whose setting a cluster had at the start of a run. */
export interface LiveAdvice extends Advice {
  readonly id: string;
}

/** The finding to warn of even if it did not occur. Undefined if no setting prevents it. */
export function permittedId({ findings, isDocumented }: Advice): string | undefined {
  if (isDocumented) return undefined;
  // The stated guarantee may allow the anomaly of one checker, unless that is a loss.
  return findings.find((each) => !each.includes('/') || each.endsWith('/lost-element'));
}
