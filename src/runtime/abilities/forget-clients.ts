// The ability to release the ports, links and forwarders of retired clients.

/**
 * `clients` are names such as `c3`. A client is kept if it has an open connection, or has used one
 * since `idleSince` (nanoseconds of the run).
 */
export type ForgetClients = (clients: ReadonlySet<string>, idleSince: number) => void;
