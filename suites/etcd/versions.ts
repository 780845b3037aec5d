// The versions of etcd that the driver's tests run against.

export const testedVersions: readonly string[] = ['etcd 3.4.23'];
