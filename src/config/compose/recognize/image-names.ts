// Reads the product and the publisher from the reference of an image.

import type { ServiceView } from '../../../clients/ready/service-facts.ts';
import { STORE_IMAGE } from '../../../registry/images.ts';

export type ImageName = Pick<ServiceView, 'image' | 'publisher' | 'tag'>;

/** Vendors and mirrors add these to the name of a product, as in `dhi-redis` or `postgresql-16-c9s`. */
const VENDOR_PREFIX =
  /^((bitnami(legacy|secure)?|crunchy|dhi|docker|hardened|library|mirrored(-coreos)?|percona-distribution)[-_])+/;
const VENDOR_SUFFIX =
  /([-_](bitnami|iamguarded|fips|hardened|bundle|docker|(c|el|rhel|centos|ubi)\d+s?|fedora))+$/;
/** Such a name, as in `mysql/community-server`, takes its product from the publisher. */
const GENERIC_NAME = /^((community|enterprise)-)?server$/;
/** Percona publishes servers under the name of their operator, with such a tag. */
const OPERATED_TAG = /-pxc[\d.]+$/;
/** Bitnami's images, and others' builds with the same variables and directories. */
const BITNAMI = /(^|[/_-])(bitnami|iamguarded|soldevelo)/;
/** Makers publish their own images here, so a name in these registries is reliable. */
const PUBLIC_REGISTRY = /(^|\.)(docker\.io|quay\.io|gcr\.io|k8s\.io|cgr\.dev|dhi\.io|ecr\.aws)$/;

function partsOf(
  reference: string,
): ImageName & { readonly registry: string; readonly path: string } {
  const parts = (reference.split('@')[0] ?? '').split('/');
  const [image = '', tag = ''] = (parts.pop() ?? '').split(':');
  const registry = /[.:]|^localhost$/.test(parts[0] ?? '') ? (parts.shift() ?? '') : '';
  return { registry, publisher: parts.at(-1) ?? '', image, tag, path: [...parts, image].join('/') };
}

/** As written. The defaults of existing configs depend on this name. */
export function splitImage(reference: string): ImageName {
  const { image, publisher, tag } = partsOf(reference);
  return { image, publisher, tag };
}

/**
 * Without a vendor's additions. `mounts` are the service's mount targets: they show a Bitnami image
 * that was copied to a private registry under another namespace.
 */
export function productImage(reference: string, mounts: readonly string[]): ImageName {
  const { registry, publisher, image, tag, path } = partsOf(reference);
  const isCopy = registry !== '' && !PUBLIC_REGISTRY.test(registry) && publisher !== 'library';
  const isBitnami =
    BITNAMI.test(path) || (isCopy && mounts.some((target) => /^\/bitnami(\/|$)/.test(target)));
  const product = OPERATED_TAG.test(tag) ? image.replace(/-operator$/, '') : image;
  const name = product.replace(VENDOR_PREFIX, '').replace(VENDOR_SUFFIX, '');
  return {
    image: GENERIC_NAME.test(name) && STORE_IMAGE.test(publisher) ? `${publisher}-${name}` : name,
    publisher: isBitnami ? 'bitnami' : publisher,
    tag,
  };
}
