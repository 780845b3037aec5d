// Tells the fields that a deploy command has declared from those that controllers and servers write.

import type { DeployedObject, Fields } from './list-objects.ts';

/** Other tools are recognised if they use server-side apply. Terraform calls itself HashiCorp. */
const DEPLOY_TOOL = /^(kubectl|helm|kapp|terraform|hashicorp|pulumi)/i;

/** Undefined for the object of a manifest, which is declared as a whole. */
function declaredFields({ metadata }: DeployedObject): readonly Fields[] | undefined {
  return metadata.managedFields
    ?.filter(({ manager = '', operation }) => operation === 'Apply' || DEPLOY_TOOL.test(manager))
    .map(({ fieldsV1 = {} }) => fieldsV1);
}

/** Whether a deploy tool has written any part of it. An operator's objects have an owner. */
export function isDeclared(object: DeployedObject): boolean {
  return object.metadata.ownerReferences === undefined && declaredFields(object)?.length !== 0;
}

/** Without the labels and annotations of other programs, and the addresses that they put into Endpoints. */
export function declaredPart(object: DeployedObject): object {
  const { metadata, status: _, subsets, ...rest } = object;
  const fields = declaredFields(object);
  const [labels, annotations] = (['labels', 'annotations'] as const).map((field) => {
    const keys = fields?.flatMap((each) => Object.keys(each['f:metadata']?.[`f:${field}`] ?? {}));
    const entries = Object.entries(metadata[field] ?? {});
    return Object.fromEntries(entries.filter(([key]) => keys?.includes(`f:${key}`) ?? true));
  });
  const hasSubsets = fields?.some((each) => 'f:subsets' in each) ?? true;
  return { ...rest, ...(hasSubsets && { subsets }), metadata: { labels, annotations } };
}
