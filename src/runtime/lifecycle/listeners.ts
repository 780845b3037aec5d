// Reports events to listeners. A node may exit while its cluster is still starting, so events wait
// for the first listener.

export class Listeners<Event> {
  readonly #listeners: ((event: Event) => void)[] = [];
  readonly #pending: Event[] = [];

  send(event: Event): void {
    if (this.#listeners.length === 0) this.#pending.push(event);
    for (const listener of this.#listeners) listener(event);
  }

  listen(listener: (event: Event) => void): void {
    this.#listeners.push(listener);
    for (const event of this.#pending.splice(0)) listener(event);
  }
}
