import { generatedContainer } from '../../../../engine/kubectl/verbs/objectGenerators.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { labelsAt, mapAt } from '../../print/read.ts';
import { kindNamed } from '../../resources/resourceTypes.ts';
import { generator } from './generator.ts';
import { generatedObject } from '../../../../engine/kubectl/verbs/generating.ts';

function jobSpec(name: string, image: string, command: readonly string[], restart: string): object {
  const spec = { containers: [generatedContainer(name, image, command)], restartPolicy: restart };
  return { template: { metadata: {}, spec } };
}

/** Models: kubectl pkg/cmd/create/create_job.go */
export const CREATE_JOB: Command = generator({
  flags: { image: { type: 'string' }, from: { type: 'string' } },
  failure: 'failed to create job:',
  make: (c, name, command) => {
    const [image, from] = [c.flags.text('image'), c.flags.text('from')];
    if ((image === '') === (from === '')) {
      throw new KubectlError('either --image or --from must be specified');
    }
    if (from !== '') {
      if (command.length > 0) throw new KubectlError('cannot specify --from and command');
      return jobFrom(c, name, from);
    }
    const spec = jobSpec(name, image, command, 'Never');
    return generatedObject('batch/v1', 'Job', { name }, { spec, status: {} });
  },
});

async function jobFrom(c: Invocation, name: string, from: string): Promise<KubeObject> {
  const [type, of] = from.split('/');
  const kind = of === undefined ? undefined : kindNamed(type!);
  if (kind?.kind !== 'CronJob') throw new KubectlError('from must be an existing cronjob');
  const cron = await c.client.get(kind, c.namespace, of!);
  const template = mapAt(cron, 'spec.jobTemplate');
  const annotations = {
    'cronjob.kubernetes.io/instantiate': 'manual',
    ...labelsAt(template, 'metadata.annotations'),
  };
  const owner = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    name: cron.metadata?.name,
    uid: cron.metadata?.uid,
    controller: true,
  };
  const labels = labelsAt(template, 'metadata.labels');
  const metadata = {
    annotations,
    ...(Object.keys(labels).length > 0 ? { labels } : {}),
    name,
    ownerReferences: [owner],
  };
  return generatedObject('batch/v1', 'Job', metadata, {
    spec: mapAt(template, 'spec'),
    status: {},
  });
}

/** Models: kubectl pkg/cmd/create/create_cronjob.go */
export const CREATE_CRON_JOB: Command = generator({
  flags: {
    image: { type: 'string' },
    schedule: { type: 'string' },
    restart: { type: 'string', initial: 'OnFailure' },
  },
  required: ['image', 'schedule'],
  failure: 'failed to create cronjob:',
  make: (c, name, command) => {
    const job = jobSpec(name, c.flags.text('image'), command, c.flags.text('restart'));
    const jobTemplate = { metadata: { name }, spec: job };
    const spec = { jobTemplate, schedule: c.flags.text('schedule') };
    return generatedObject('batch/v1', 'CronJob', { name }, { spec, status: {} });
  },
});
