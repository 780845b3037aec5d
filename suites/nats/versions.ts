// The versions of NATS on which the driver has run.

export const testedVersions: readonly string[] = ['2.9.10', '2.15.1'];
