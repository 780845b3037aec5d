// The rules of the house that a machine can keep. All parts are one test file, so that each source
// is parsed once.

import './house/directory-order.ts';
import './house/layers.ts';
import './house/quorums.ts';
import './house/reads.ts';
import './house/reason-codes.ts';
import './house/server-names.ts';
import './house/tidy.ts';
