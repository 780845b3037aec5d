const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');

/** Calls `order` with the id of each request, and responds with 200, or with 500 if it throws. */
module.exports = (order) =>
  createServer(async (request, response) => {
    try {
      await order((await json(request)).id);
    } catch (error) {
      console.error(error.message);
      response.statusCode = 500;
    }
    response.end('{}');
  }).listen(3000);
