// The versions on which the driver's tests have run.

export const testedVersions: readonly string[] = ['3.8.0', '3.9.6'];
