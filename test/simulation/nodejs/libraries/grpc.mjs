// A gRPC server on the node `server`. Elsewhere, a client that prints the status of each call.

import grpc from '@grpc/grpc-js';

const codec = {
  requestSerialize: Buffer.from,
  requestDeserialize: String,
  responseSerialize: Buffer.from,
  responseDeserialize: String,
};
const service = { echo: { path: '/Test/Echo', ...codec } };

if (process.env.ID === 'server') {
  const server = new grpc.Server();
  server.addService(service, { echo: ({ request }, done) => done(null, request) });
  server.bindAsync('0.0.0.0:3000', grpc.ServerCredentials.createInsecure(), () => undefined);
} else {
  const Client = grpc.makeGenericClientConstructor(service);
  const client = new Client('server:3000', grpc.credentials.createInsecure());
  setInterval(() => {
    client.echo('OK', { deadline: Date.now() + 400 }, (error, reply) =>
      console.log(reply ?? grpc.status[error.code], performance.now()),
    );
  }, 500);
}
