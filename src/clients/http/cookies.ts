// The cookies of one client. All services count as one secure site, because a test reaches them by
// address, often without TLS: `Domain` and `Secure` are ignored, and `Path` and expiry apply.

import type { CookieJar } from 'tough-cookie';
import type { HttpResponse } from './send.ts';

const SITE = 'https://localhost';

export class Cookies {
  #jar: CookieJar | null = null;
  readonly #others = new Map<string, Cookies>();

  /** A separate set that lasts as long as this one. Without a name, it is this one. */
  named(name: string | undefined): Cookies {
    if (name === undefined) return this;
    const cookies = this.#others.get(name) ?? new Cookies();
    this.#others.set(name, cookies);
    return cookies;
  }

  /** Stores the cookies of a response, and returns their values. */
  async store({ url, headers }: HttpResponse): Promise<readonly string[]> {
    const lines = headers.getSetCookie();
    if (lines.length === 0) return [];
    const { Cookie, CookieJar } = await import('tough-cookie');
    this.#jar ??= new CookieJar();
    const cookies = lines.flatMap((line) => Cookie.parse(line) ?? []);
    for (const cookie of cookies) {
      cookie.domain = null;
      this.#jar.setCookieSync(cookie, SITE + new URL(url).pathname, { ignoreError: true });
    }
    return cookies.map(({ value }) => value);
  }

  /** The `Cookie` header for a URL, or for all paths. */
  header(url?: string): string {
    if (this.#jar === null) return '';
    const path = url === undefined ? '/' : new URL(url).pathname;
    return this.#jar.getCookieStringSync(SITE + path, { allPaths: url === undefined });
  }

  /** Decoded, as a page's script would copy it into a CSRF header. */
  value(name: string): string | undefined {
    const all = this.#jar?.getCookiesSync(SITE, { allPaths: true });
    const value = all?.find(({ key }) => key === name)?.value;
    try {
      return value && decodeURIComponent(value);
    } catch {
      return value;
    }
  }
}
