// Recognises MySQL and MariaDB in a Compose file.

import type { ServiceFacts } from 'ordeal';

export const services: ServiceFacts = { images: /^(mysql|mariadb)$/ };
