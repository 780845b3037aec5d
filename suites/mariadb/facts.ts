// The facts of MySQL and MariaDB. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

export const facts: ServerFacts = {
  name: 'mysql',
  title: 'MySQL and MariaDB',
  ports: { mysql: 3306 },
  services,
};
