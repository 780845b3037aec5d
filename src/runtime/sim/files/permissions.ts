// Checks the file permissions of a container's process. Where the simulator does not know an owner
// or a group's members, it permits the access, because a wrong `EACCES` would fail a correct program.

import { posix } from 'node:path';
import type { Inode } from '../../disk/model/inodes.ts';
import { ADDED_ID } from '../nodejs/accounts.ts';
import { type AttributeChange, fail, isWithin, OWNER, toRaw, type User } from './calls.ts';
import type { Stores } from './stores.ts';
import type { FileLayout, FileMount } from './types.ts';

export const ACCESS = { read: 4, write: 2, search: 1 } as const;

interface Subject {
  readonly path: string;
  readonly mount: FileMount;
  readonly inode: Inode;
}

interface Name extends Omit<Subject, 'inode'> {
  readonly directory: Inode;
  readonly inode?: Inode | undefined;
}

export class Permissions {
  readonly #stores: Stores;
  readonly #granted: readonly string[] | undefined;
  /** Undefined during the setup of a container, and outside containers. */
  #user: User | undefined;

  constructor(stores: Stores, { granted }: FileLayout) {
    this.#stores = stores;
    this.#granted = granted?.map(toRaw);
  }

  /** The owner of a new file. */
  get creator(): User {
    return this.#user ?? OWNER;
  }

  setUser(user: User): void {
    if (this.#granted !== undefined) this.#user = user;
  }

  check(subject: Subject, access: number): void {
    const user = this.#user;
    if (user === undefined || user.uid === 0) return;
    const { mode } = subject.inode;
    const [asOwner, asOther] = [(mode >> 6) & access, ((mode >> 3) | mode) & access];
    if (asOwner && asOther) return;
    if (!(this.#owns(user, subject) ? asOwner : asOther)) fail('EACCES');
  }

  /** The image has every granted path, even one that the simulator lacks, as after `RUN touch`. */
  checkName({ path, mount, directory, inode }: Name): void {
    if (inode === undefined && this.#granted?.some((one) => isWithin(one, path))) return;
    this.check({ mount, path: posix.dirname(path), inode: directory }, ACCESS.write);
  }

  checkChange(subject: Subject, { uid }: AttributeChange): void {
    const user = this.#user;
    if (user === undefined || user.uid === 0) return;
    if (!this.#owns(user, subject) || !mayBe(user, uid ?? user.uid)) fail('EPERM');
  }

  #owns(user: User, { path, mount: { store }, inode }: Subject): boolean {
    if (inode.uid !== OWNER.uid) return mayBe(user, inode.uid);
    const isRootOwned =
      store.id === '/'
        ? !this.#granted?.some((root) => isWithin(path || '/', root))
        : this.#stores.rootOwned.has(store.id);
    // COPY keeps the mode of the original, which may let every user or root's group write.
    const writers = user.gid === 0 ? 0o022 : 0o002;
    return !isRootOwned || (this.#stores.host.originalMode(inode) & writers) !== 0;
  }
}

/** The id of a user that a Dockerfile adds is a guess, so it may stand for any user but root. */
function mayBe(user: User, uid: number): boolean {
  return uid === user.uid || (uid !== 0 && [uid, user.uid].includes(ADDED_ID));
}
