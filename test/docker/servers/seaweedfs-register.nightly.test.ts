// Conditional writes and maintenance on SeaweedFS.

import { describeRegister } from './support/s3-register.ts';

describeRegister('seaweedfs');
