// A pino transport that needs the logger's configuration, and has a timer.

const { appendFileSync } = require('node:fs');
const build = require('pino-abstract-transport');

module.exports = ({ destination }) => {
  setInterval(() => undefined, 1_000);
  const write = (source) =>
    source.on('data', (line) => appendFileSync(destination, line[source.messageKey]));
  return build(write, { expectPinoConfig: true });
};
