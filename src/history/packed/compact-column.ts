// An append-only column of any numbers. Each full page is stored as offsets from its minimum, in
// the narrowest type that holds them (frame-of-reference encoding). Nearby events have similar
// times, processes and keys, so most fields take one to four bytes, and a constant field none.

const PAGE_BITS = 12;
const PAGE_ROWS = 1 << PAGE_BITS;
const ZEROS = new Uint8Array(PAGE_ROWS);

type Page = Uint8Array | Uint16Array | Uint32Array | Float64Array;

export class CompactColumn {
  readonly #lastPage = new Float64Array(PAGE_ROWS);
  readonly #pages: Page[] = [this.#lastPage];
  readonly #bases: number[] = [0];
  #lastPageRows = 0;

  get(row: number): number {
    const offset = (this.#pages[row >> PAGE_BITS] as Page)[row & (PAGE_ROWS - 1)] as number;
    return (this.#bases[row >> PAGE_BITS] as number) + offset;
  }

  /** Minus zero is stored as zero. */
  push(value: number): void {
    this.#lastPage[this.#lastPageRows++] = value;
    if (this.#lastPageRows === PAGE_ROWS) this.#compact();
  }

  #compact(): void {
    const { base, page } = encode(this.#lastPage);
    this.#pages.splice(-1, 0, page);
    this.#bases.splice(-1, 0, base);
    this.#lastPageRows = 0;
  }
}

/** Overwrites `values`. */
function encode(values: Float64Array): { readonly base: number; readonly page: Page } {
  let min = Infinity;
  let max = -Infinity;
  for (let row = 0; row < PAGE_ROWS; row++) {
    const value = values[row] as number;
    if (!Number.isSafeInteger(value)) return { base: 0, page: values.slice() };
    if (value < min) min = value;
    if (value > max) max = value;
  }
  const range = max - min;
  if (range === 0) return { base: min, page: ZEROS };
  if (range > 0xffffffff) return { base: 0, page: values.slice() };
  for (let row = 0; row < PAGE_ROWS; row++) values[row] = (values[row] as number) - min;
  const Offsets = range > 0xffff ? Uint32Array : range > 0xff ? Uint16Array : Uint8Array;
  return { base: min, page: new Offsets(values) };
}
