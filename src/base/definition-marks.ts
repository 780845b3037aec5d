// The words in the digests of deployed objects that the pod runtime writes and the comparison reads.

/** Begins the name of a chart's digest. No deployment generates a chart. */
export const CHART_DEFINITION = 'chart of the Helm release';

/** Stands for the digest of a credential, which is not compared. */
export const CREDENTIAL_DIGEST = 'credential';

/** Stands for the digest of what could not be read, such as a Job that has deleted itself. */
export const UNREAD_DIGEST = 'unread';

/** Begins the digest of an object that a controller or a server has written, which may keep its state there. */
export const UNDECLARED_MARK = '~';
