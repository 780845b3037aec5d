// A campaign file as it is written, once the schema has accepted it (file-schema.ts says what each
// field means).

import type { PointKind } from '../faults/vocabulary/point.ts';
import type { SweepLevel } from '../sweep/types.ts';

export type OneOrMore<T> = T | readonly T[];

/** Settings of runs, as texts and numbers of the file. */
export interface FileSettings {
  readonly nodes?: number;
  readonly concurrency?: number;
  readonly rate?: number | 'unlimited';
  readonly timeLimit?: string;
  readonly opTimeout?: string;
  readonly keys?: number;
  readonly opsPerKey?: number;
  readonly world?: 'calm' | 'swarm';
  readonly expect?: 'valid' | 'invalid';
  readonly bugs?: OneOrMore<string>;
}

export interface NamedSettings extends FileSettings {
  readonly extends?: OneOrMore<string>;
}

export interface FileMatrix extends FileSettings {
  readonly label?: string;
  readonly systems: OneOrMore<string>;
  readonly workloads?: OneOrMore<string>;
  readonly nemeses?: OneOrMore<string>;
  readonly runtimes: OneOrMore<'sim' | 'process' | 'docker' | 'kubernetes'>;
  readonly seeds: OneOrMore<number> | string;
  readonly hunt?: string;
  readonly sweep?: string;
  readonly points?: OneOrMore<PointKind>;
  readonly levels?: OneOrMore<SweepLevel>;
  readonly use?: OneOrMore<string>;
}

export interface FileMatch {
  readonly id?: OneOrMore<string>;
  readonly system?: OneOrMore<string>;
  readonly workload?: OneOrMore<string>;
  readonly nemesis?: OneOrMore<string>;
  readonly runtime?: OneOrMore<string>;
  readonly bug?: OneOrMore<string>;
  readonly label?: OneOrMore<string>;
  readonly seed?: OneOrMore<number> | string;
}

export interface CampaignFile {
  readonly name: string;
  readonly settings?: Readonly<Record<string, NamedSettings>>;
  readonly matrix?: FileMatrix;
  readonly exclude?: readonly FileMatch[];
  readonly include?: readonly FileMatrix[];
  readonly overrides?: readonly {
    readonly match: FileMatch;
    readonly set: FileSettings & { readonly use?: OneOrMore<string> };
  }[];
  readonly budget?: {
    readonly time?: string;
    readonly runs?: number;
    readonly failures?: number;
  };
  readonly known?: readonly (FileKnown & { readonly match: FileMatch })[];
}

export interface FileKnown {
  readonly signature?: string;
  readonly also?: readonly string[];
  readonly except?: readonly string[];
  readonly actions?: readonly string[];
  readonly faults?: readonly string[];
  readonly level?: 'races';
  readonly reasons?: readonly string[];
  readonly issue?: string;
  readonly reason?: string;
  readonly expires: string;
  readonly strict?: boolean;
}

/** A value that may stand by itself, as a list. */
export function listOf<T extends string | number>(value: OneOrMore<T> | undefined): readonly T[] {
  if (value === undefined) return [];
  return typeof value === 'object' ? value : [value];
}
