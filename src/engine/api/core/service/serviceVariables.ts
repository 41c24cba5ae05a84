import type { Service } from './fields.ts';

/** Returns the environment variables that a Service gives containers. Models: pkg/kubelet/envvars */
export function serviceVariables(s: Service): Readonly<Record<string, string>> {
  const env: Record<string, string> = {};
  const ip = s.spec?.clusterIP ?? '';
  const ports = s.spec?.ports ?? [];
  if (ip === '' || ip === 'None' || ports.length === 0) return env;
  const name = (s.metadata?.name ?? '').toUpperCase().replaceAll('-', '_');
  env[`${name}_SERVICE_HOST`] = ip;
  env[`${name}_SERVICE_PORT`] = String(ports[0]!.port);
  env[`${name}_PORT`] = `${(ports[0]!.protocol ?? 'TCP').toLowerCase()}://${ip}:${ports[0]!.port}`;
  for (const p of ports) {
    const protocol = p.protocol ?? 'TCP';
    if (p.name) {
      env[`${name}_SERVICE_PORT_${p.name.toUpperCase().replaceAll('-', '_')}`] = String(p.port);
    }
    const link = `${name}_PORT_${p.port}_${protocol}`;
    env[link] = `${protocol.toLowerCase()}://${ip}:${p.port}`;
    env[`${link}_PROTO`] = protocol.toLowerCase();
    env[`${link}_PORT`] = String(p.port);
    env[`${link}_ADDR`] = ip;
  }
  return env;
}
