// A durable table that needs little memory and restarts in constant time, so that a soak benchmark
// measures Ordeal and not the system's data. Recently written keys share one file, which makes a
// transaction atomic. Older keys are moved to pages.

import type { Json, Storage } from 'ordeal';

const RECENT_FILE = 'recent';
const RECENT_KEYS_MAX = 12;
const KEYS_PER_PAGE = 32;

type Rows = Record<string, Json>;

export class Table {
  readonly #storage: Storage;
  #recent: Rows;
  #isChanged = false;

  constructor(storage: Storage) {
    this.#storage = storage;
    this.#recent = this.#read(RECENT_FILE);
  }

  get isChanged(): boolean {
    return this.#isChanged;
  }

  get(key: string): Json {
    return this.#recent[key] ?? this.#read(pageOf(key))[key] ?? null;
  }

  set(key: string, value: Json): void {
    this.#recent[key] = value;
    this.#isChanged = true;
  }

  /** Makes all changes durable, atomically. The table must not change until it resolves. */
  async commit(): Promise<void> {
    this.#storage.replace(RECENT_FILE, JSON.stringify(this.#recent));
    await this.#storage.sync();
    this.#isChanged = false;
    if (Object.keys(this.#recent).length > RECENT_KEYS_MAX) await this.#moveToPages();
  }

  async #moveToPages(): Promise<void> {
    const pages = new Map<string, Rows>();
    for (const [key, value] of Object.entries(this.#recent)) {
      const name = pageOf(key);
      const page = pages.get(name) ?? this.#read(name);
      page[key] = value;
      pages.set(name, page);
    }
    for (const [name, page] of pages) this.#storage.replace(name, JSON.stringify(page));
    await this.#storage.sync();
    this.#recent = {};
  }

  #read(name: string): Rows {
    return JSON.parse(this.#storage.read(name) ?? '{}') as Rows;
  }
}

/** Keys are `k1`, `k2` and so on. */
function pageOf(key: string): string {
  return `page-${Math.floor(Number(key.slice(1)) / KEYS_PER_PAGE)}`;
}
