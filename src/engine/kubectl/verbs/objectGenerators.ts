import { KubectlError } from '../errors.ts';
import type { ObjectGenerator } from './generating.ts';
import { generatedObject } from './generating.ts';

/** A container's name out of its image: the last part, without tag and digest. */
function nameOfImage(image: string): string {
  const last = image.split('/').at(-1)!;
  return last.split(/[:@]/)[0]!.replaceAll(/[^a-z0-9-]/gi, '-');
}

export function generatedContainer(
  name: string,
  image: string,
  command: readonly string[],
): object {
  const own = command.length > 0 ? { command } : {};
  return { ...own, image, name, resources: {} };
}

/** Models: kubectl pkg/cmd/create/create_deployment.go */
export const CREATE_DEPLOYMENT: ObjectGenerator = {
  flags: {
    image: { type: 'array' },
    replicas: { type: 'int', bits: 32, short: 'r', initial: '1' },
    port: { type: 'int', bits: 32, initial: '-1' },
  },
  required: ['image'],
  failure: 'failed to create deployment:',
  make: (c, name, command) => {
    const images = c.flags.list('image');
    if (images.length > 1 && command.length > 0) {
      throw new KubectlError('cannot specify multiple --image options and command');
    }
    const labels = { app: name };
    const port = c.flags.int('port');
    const containers = images.map((image) => ({
      ...generatedContainer(nameOfImage(image), image, command),
      ...(port >= 0 ? { ports: [{ containerPort: port }] } : {}),
    }));
    const template = { metadata: { labels }, spec: { containers } };
    const spec = {
      replicas: c.flags.int('replicas'),
      selector: { matchLabels: labels },
      strategy: {},
      template,
    };
    return generatedObject('apps/v1', 'Deployment', { labels, name }, { spec, status: {} });
  },
};

/** Models: kubectl pkg/cmd/create/create_namespace.go */
export const CREATE_NAMESPACE: ObjectGenerator = {
  flags: {},
  make: (_, name) => generatedObject('v1', 'Namespace', { name }, { spec: {}, status: {} }),
};
