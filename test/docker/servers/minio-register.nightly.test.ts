// Conditional writes and maintenance on MinIO.

import { describeRegister } from './support/s3-register.ts';

describeRegister('minio');
