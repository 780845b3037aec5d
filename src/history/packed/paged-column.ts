// Columns of numbers whose final length is unknown. They grow by pages, so nothing is copied, and
// a page that holds only zeros takes no memory.

const PAGE_BITS = 14;
const OFFSET_MASK = (1 << PAGE_BITS) - 1;
const ZEROS = new Int32Array(1 << PAGE_BITS);

/** 32-bit integers. Rows must first be set in ascending order, without gaps. */
export class IntColumn {
  readonly #pages: Int32Array[] = [ZEROS];

  get(row: number): number {
    return (this.#pages[row >> PAGE_BITS] as Int32Array)[row & OFFSET_MASK] as number;
  }

  set(row: number, value: number): void {
    const pages = this.#pages;
    const number = row >> PAGE_BITS;
    if (number === pages.length) pages.push(ZEROS);
    let page = pages[number] as Int32Array;
    if (page === ZEROS) {
      if (value === 0) return;
      page = new Int32Array(ZEROS.length);
      pages[number] = page;
    }
    page[row & OFFSET_MASK] = value;
  }
}
