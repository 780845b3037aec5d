// The simulated disk, as one process sees it.

import type { FileCall, FileResult, User } from './calls.ts';

export interface ProcessFiles {
  readonly view: FileView;
  /** Describes the files if they are too large to simulate, or returns null. */
  overflow(): string | null;
  /** The value of `TMPDIR`, if /tmp is not writable. */
  readonly temporary: string | undefined;
  /** Makes a system call, and replies in a later event. `wallMs` reads the node's clock. */
  execute(
    call: FileCall,
    user: User,
    wallMs: () => number,
    reply: (result: FileResult) => void,
  ): void;
  /** The process has ended. */
  close(): void;
}

/** A `path` that a process sees, and the corresponding `local` path of this machine. */
export interface PathPair {
  readonly path: string;
  readonly local: string;
}

/** Lets a worker read unchanged files directly from the host. Its paths are raw. */
export interface FileView {
  readonly aliases: readonly PathPair[];
  readonly routes: readonly Route[];
  /** See `ChangeLog`. */
  readonly changes: SharedArrayBuffer;
}

/** The origin of the files at and below `path`. Without `local`, none are from the host. */
export interface Route {
  readonly path: string;
  readonly local?: string;
  /** No process can change these files. */
  readonly isConstant?: boolean;
  /** See `Store.omitted`. */
  readonly omitted?: ReadonlySet<string> | undefined;
}

/** One tree of files. */
export interface Store {
  readonly id: string;
  /**
   * A `volume` and a `shared` tree last for the run, and storage faults reach only a volume. A
   * `layer` lasts as long as its container, and `tmpfs` as long as its process.
   */
  readonly kind: 'volume' | 'shared' | 'layer' | 'tmpfs';
  /** Its path in reports. Default: that of its first mount. */
  readonly label?: string;
  /** The host's files with which it starts, by their absolute paths within the tree. */
  readonly content: readonly PathPair[];
  /** The paths of `content` that the tree lacks. Only for a tree that is mounted at `/`. */
  readonly omitted?: readonly string[];
}

export interface FileMount {
  readonly path: string;
  readonly store: Store;
  /** The mounted file or directory of the store. Default: its root. */
  readonly part?: string;
  /** A change fails with `EROFS` if it is `read`. With `refuse`, it is recorded as a refusal. */
  readonly access: 'write' | 'read' | 'refuse';
  /** Visible only because it lies within another mount. The node's faults do not reach it. */
  readonly isNested?: boolean;
}

/** The files with which a process starts. All paths are absolute and normalized. */
export interface FileLayout {
  /** A node's process of this `name` keeps its layers until its `definition` changes. */
  readonly container?: { readonly name: string; readonly definition: string };
  /** One is at `/`. Of two at the same path, the later one applies. */
  readonly mounts: readonly FileMount[];
  /** A program runs in place, so it also knows each `path` by its `local` name. */
  readonly aliases?: readonly PathPair[];
  /** Directories that a new container has. */
  readonly directories?: readonly string[];
  /** See `ServerProcess.files`. They are written into a new container. */
  readonly files?: Readonly<Record<string, string>>;
  readonly temporary?: string;
  /**
   * The paths of the container's layer that may belong to its user. Root owns the rest. Without
   * this list, no permissions are checked.
   */
  readonly granted?: readonly string[];
}
