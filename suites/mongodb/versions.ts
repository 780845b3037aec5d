// The versions of MongoDB on which the driver has been tested.

export const testedVersions: readonly string[] = ['8.3.7'];
