// The versions of RabbitMQ on which the driver has run.

export const testedVersions: readonly string[] = ['3.10.8', '4.2.5'];
