import { describe, expect, it } from 'vitest';
import { InputError } from '../../../src/base/errors.ts';
import { Channel } from '../../../src/search/hosted/channel.ts';

function connect() {
  const signals: AbortSignal[] = [];
  const procedures = {
    keep: (signal: AbortSignal) => signals.push(signal),
    refuse: () =>
      Promise.reject(
        new InputError({ message: 'bad', hint: 'fix it', cause: new TypeError('why') }),
      ),
    uncloneable: () => () => undefined,
    hang: () => new Promise(() => undefined),
  };
  type Served = typeof procedures;
  const server: Channel<Served, object> = new Channel(procedures, (message) =>
    client.receive(structuredClone(message)),
  );
  const client: Channel<object, Served> = new Channel({}, (message) =>
    server.receive(structuredClone(message)),
  );
  return { client, signals };
}

describe('the channel to the client process', () => {
  it('forwards an abort that comes after the call has returned', async () => {
    const { client, signals } = connect();
    const controller = new AbortController();
    expect(await client.call('keep', controller.signal)).toBe(1);
    expect(signals[0]?.aborted).toBe(false);
    controller.abort();
    await client.call('keep', controller.signal);
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, true]);
  });

  it('preserves the class, hint and cause of an error', async () => {
    const call = connect().client.call('refuse');
    await expect(call).rejects.toBeInstanceOf(InputError);
    await expect(call).rejects.toMatchObject({ hint: 'fix it', cause: { name: 'TypeError' } });
  });

  it('rejects a result that cannot be sent', async () => {
    await expect(connect().client.call('uncloneable')).rejects.toThrow('could not be cloned');
  });

  it('rejects pending and later calls once it is closed', async () => {
    const { client } = connect();
    const pending = client.call('hang');
    client.close(new Error('ended'));
    await expect(pending).rejects.toThrow('ended');
    await expect(client.call('hang')).rejects.toThrow('ended');
  });
});
