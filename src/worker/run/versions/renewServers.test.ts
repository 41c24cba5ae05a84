import { expect, it } from 'vitest';
import { AUTHORITY_PEM } from '../../../engine/api/certificates/placeholders.ts';
import { PMap } from '../../../engine/sim/PMap.ts';
import { loaded } from './addDiskAndServers.ts';
import { renewServers } from './renewServers.ts';

function saved(value: unknown) {
  const map = new PMap<string, unknown>();
  map.set('id', value);
  return map.snap();
}

const SPEC = {
  command: [],
  args: ['webhook', '--tls-cert-file=/certs/tls.crt', '--service=shop'],
  mounts: [{ path: '/certs', files: { 'tls.crt': { content: AUTHORITY_PEM } } }],
};

it.each([
  [
    'agnhost',
    'webhook',
    {
      model: 'agnhost-webhook',
      sockets: [{ port: 80, protocol: 'tls' }],
      config: { certificate: expect.stringContaining('BEGIN CERTIFICATE') },
    },
  ],
  ['agnhost', 'grpc-health-checking', { config: { grpcPort: 80, service: 'shop' } }],
  ['agnhost', 'serve-hostname', { model: 'agnhost-hostname', config: { tcp: false } }],
  ['agnhost', 'netexec', { model: 'agnhost-netexec' }],
  ['agnhost', 'liveness', { model: 'agnhost', config: 'liveness' }],
  ['nc', 'hello', { model: 'nc', config: { reply: 'hello', repeats: true } }],
  ['nginx', 'other', { model: 'nginx', config: 'other' }],
])('converts a running %s with the setting %s', (model, config, expected) => {
  const servers = saved([{ model, config, sockets: [{ port: 80 }] }]);
  const state = renewServers('containerd', 'containerd', { specs: saved(SPEC), servers });
  expect(loaded(state['servers']).get('id')).toMatchObject([expected]);
});
