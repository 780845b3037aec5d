// An ES module with top-level await, for the checks of module loading.

export const value = await new Promise((resolve) => setTimeout(resolve, 1, 'awaited'));
