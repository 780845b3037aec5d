// One file on a simulated disk: what the node reads, and what a crash would leave.

import type { Random } from '../../base/random.ts';
import { FileText, type Text, textOf } from './file-text.ts';

/** One change that has not been synced. */
export type FileChange =
  | { readonly type: 'append'; readonly text: Text }
  | { readonly type: 'replace'; readonly text: Text }
  | { readonly type: 'remove' };

export class DiskFile {
  /** What the node reads; null where there is no such file. */
  live: FileText | null = null;
  /** What a crash leaves for certain. */
  synced: FileText | null = null;
  /** Changes between the two, oldest first. */
  pending: FileChange[] = [];
  /**
   * True once a change was lost for good though the node did not crash: `live` is no longer where
   * `synced` leads.
   */
  #diverged = false;
  /** For each follower, the synced changes that it has not fetched. */
  #followers: FileChange[][] = [];

  /** Until the next crash, the returned function fetches the changes that have been synced. */
  followSynced(): () => readonly FileChange[] {
    const changes: FileChange[] = [{ type: 'replace', text: this.synced?.read() ?? '' }];
    this.#followers.push(changes);
    return () => changes.splice(0);
  }

  change(change: FileChange): void {
    this.live = apply(this.live, change);
    // Mostly it stays the only one, and `push` would make room for 17.
    if (this.pending.length === 0) this.pending = [change];
    else this.pending.push(change);
  }

  /** The oldest `count` changes are safe from now on. */
  commit(count: number): void {
    for (const changes of this.#followers) changes.push(...this.pending.slice(0, count));
    if (this.pending.length <= count && !this.#diverged) {
      this.pending = [];
      this.synced = this.live;
      return;
    }
    for (const change of this.pending.splice(0, count)) this.synced = apply(this.synced, change);
    if (this.#diverged && this.synced?.read() === this.live?.read()) this.#diverged = false;
  }

  /**
   * The oldest `count` changes are gone, and nobody writes them again: a failed sync, as Linux does
   * it.
   */
  forget(count: number): void {
    this.pending.splice(0, count);
    this.#diverged = true;
  }

  /**
   * The synced content turns into `text`. While there are unsynced changes the node reads what it
   * believes.
   */
  damage(text: string): void {
    this.synced = new FileText(null, text);
    if (this.pending.length === 0) this.live = this.synced;
    else this.#diverged = true;
  }

  /**
   * A crash. With `random`, a prefix of the changes survives, the last of them torn if it is an
   * append and `tears` is set. What was appended behind lost changes does not survive: a file never
   * has a hole in it.
   */
  crash(random: Random | null, tears = true): void {
    this.#followers = [];
    if (this.#diverged) this.#dropBehindLoss();
    if (random !== null && this.pending.length > 0) {
      const survivors = random.int(this.pending.length + 1);
      for (let index = 0; index < survivors; index++) {
        this.synced = apply(this.synced, this.pending[index] as FileChange);
      }
      const torn = this.pending[survivors];
      const whole = tears && torn?.type === 'append' ? textOf(torn.text) : '';
      if (whole.length > 0) {
        const text = whole.slice(0, random.int(whole.length));
        if (text !== '') this.synced = apply(this.synced, { type: 'append', text });
      }
    }
    this.pending.length = 0;
    this.live = this.synced;
    this.#diverged = false;
  }

  #dropBehindLoss(): void {
    const whole = this.pending.findIndex(({ type }) => type !== 'append');
    this.pending.splice(0, whole < 0 ? this.pending.length : whole);
  }
}

function apply(content: FileText | null, change: FileChange): FileText | null {
  switch (change.type) {
    case 'append':
      return new FileText(content, change.text);
    case 'replace':
      return new FileText(null, change.text);
    default:
      return null;
  }
}
