// The default image of Ordeal's agent in pods, which the config and the image builder share.

export const AGENT_IMAGE = 'ordeal-agent:latest';
