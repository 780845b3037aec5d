// The versions on which the driver was tested.

export const testedVersions: readonly string[] = ['MinIO 2025-01-20', 'SeaweedFS 4.18'];
