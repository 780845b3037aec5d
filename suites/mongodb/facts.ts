// The facts of MongoDB. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'mongodb',
  title: 'MongoDB',
  ports: { mongodb: 27_017 },
  services,
};
