// Ordeal's objects in one bucket, through one node.

import type { S3 } from '@aws-sdk/client-s3';
import type { Links } from 'ordeal';
import { connect } from './connection.ts';
import { hasCode, rethrowWithCode } from './errors.ts';

/** The bucket may also hold the user's objects. */
export const PREFIX = 'ordeal/';

export interface StoredObject {
  readonly text: string;
  readonly etag: string;
}

export type Condition = { readonly IfMatch: string } | { readonly IfNoneMatch: '*' };

export class Bucket {
  readonly #s3: S3;
  readonly #name: string;

  private constructor(s3: S3, name: string) {
    this.#s3 = s3;
    this.#name = name;
  }

  static async open(links: Links): Promise<Bucket> {
    return new Bucket(await connect(links), String(links.options['bucket']));
  }

  static async use<T>(links: Links, work: (bucket: Bucket) => Promise<T>): Promise<T> {
    const bucket = await Bucket.open(links);
    return work(bucket).finally(() => bucket.close());
  }

  /** Uses a listing, because the response to HEAD does not say why a login was refused. */
  async exists(abortSignal: AbortSignal): Promise<boolean> {
    const request = { Bucket: this.#name, Prefix: PREFIX, MaxKeys: 1 };
    try {
      await this.#s3.listObjectsV2(request, { abortSignal }).catch(rethrowWithCode);
      return true;
    } catch (error) {
      if (hasCode(error, 'NoSuchBucket')) return false;
      throw error;
    }
  }

  async create(abortSignal: AbortSignal): Promise<void> {
    await this.#s3.createBucket({ Bucket: this.#name }, { abortSignal }).catch(rethrowWithCode);
  }

  async put(
    key: string,
    text: string,
    abortSignal: AbortSignal,
    condition?: Condition,
  ): Promise<void> {
    const request = { Bucket: this.#name, Key: PREFIX + key, Body: text, ...condition };
    await this.#s3.putObject(request, { abortSignal }).catch(rethrowWithCode);
  }

  async get(key: string, abortSignal: AbortSignal): Promise<StoredObject | null> {
    const request = { Bucket: this.#name, Key: PREFIX + key };
    try {
      const { Body, ETag = '' } = await this.#s3
        .getObject(request, { abortSignal })
        .catch(rethrowWithCode);
      const text = await Body?.transformToString().catch((cause) => {
        throw new Error(`the download of ${request.Key} ended early`, { cause });
      });
      return { text: text ?? '', etag: ETag };
    } catch (error) {
      if (hasCode(error, 'NoSuchKey')) return null;
      throw error;
    }
  }

  /** The rest of each key that starts with `folder`. */
  async list(folder: string, abortSignal: AbortSignal): Promise<string[]> {
    const names: string[] = [];
    let token: string | undefined;
    do {
      const request = { Bucket: this.#name, Prefix: PREFIX + folder, ContinuationToken: token };
      const page = await this.#s3.listObjectsV2(request, { abortSignal }).catch(rethrowWithCode);
      for (const { Key = '' } of page.Contents ?? []) names.push(Key.slice(request.Prefix.length));
      token = page.IsTruncated ? page.NextContinuationToken : undefined;
    } while (token);
    return names;
  }

  close(): void {
    this.#s3.destroy();
  }
}
