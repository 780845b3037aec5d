// The record of the software that a sweep, a campaign or a corpus has tested.

/** Increase it if unchanged software gets another record. Records of other formats are distrusted. */
export const SOFTWARE_FORMAT = 2;

/** Digests by a name that a message can show. */
export type Digests = Readonly<Record<string, string>>;

export interface Listing {
  /** Paths are cut to this many segments, and a directory then has one digest for all its files. */
  readonly depth: number;
  readonly digests: Digests;
}

export interface PodSoftware {
  /** Each is `CONTAINER=IMAGE_ID`. */
  readonly images: readonly string[];
  /** Names with versions, such as `etcd-1.2.0`. */
  readonly charts: readonly string[];
  /** Each is `KIND NAME=DIGEST`, for an object of the latest cluster. */
  readonly definitions?: readonly string[];
  /** The `KIND NAME` of those that differ between clusters. Absent until two were compared. */
  readonly varying?: readonly string[] | undefined;
}

export interface Software {
  readonly format: number;
  /** The project's settings and images, by a name such as `the image of app`. */
  readonly parts: Digests;
  readonly files: Listing;
  /** Values from outside the project, such as the Node.js version. */
  readonly environment: Digests;
  /** Installed packages, and the database servers that a simulation runs. */
  readonly dependencies: Listing;
  /** Set once the runtime `kubernetes` has started a cluster. */
  readonly pods?: PodSoftware | undefined;
  /** The reason why a part or path could not be identified, by its name. */
  readonly unidentified: Readonly<Record<string, string>>;
  /** The paths to which commands wrote, relative to the project. */
  readonly outputs: readonly string[];
  /** One sentence for each time that results were kept despite a difference. */
  readonly accepted: readonly string[];
}

/** Version 0.4 stored other fields and no `format`. Earlier versions stored no record. */
export type StoredSoftware = Partial<Software>;

export interface SoftwareOptions {
  /** The absolute paths of files and directories that are not software, such as reports. */
  readonly ignoredFiles?: readonly string[] | undefined;
  /** Keeps the earlier results even if the software has changed or cannot be compared. */
  readonly acceptChanges?: boolean | undefined;
}
