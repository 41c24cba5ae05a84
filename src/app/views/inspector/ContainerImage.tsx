import { useTranslation } from 'react-i18next';
import { ownCodeOf } from '../../../engine/api/core/pod/ownCode.ts';
import { isValidStandIn, standInKey, standInText } from '../../../engine/api/core/pod/standIn.ts';
import { literals } from '../../../protocol/markup.ts';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { StandInForm } from '../../base/kit/StandInForm.tsx';
import { session } from '../../base/session/session.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import type { ContainerSpec, ContainerStatus, Loose } from './looseObject.ts';

const WORKLOADS = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob']);

/** Returns the workload that makes new Pods from a changed template. */
function workloadOf(pod: PodRow): ObjectRow | undefined {
  const { objects } = readCluster();
  const owner = objects[pod.owner];
  return [owner, objects[owner?.owner ?? '']].find((row) => row && WORKLOADS.has(row.kind));
}

/** Annotates a Pod, or its workload's template. Returns the API server's error. */
async function annotate(pod: PodRow, key: string, value: string): Promise<string | undefined> {
  const { kind, name } = workloadOf(pod) ?? { kind: 'Pod', name: pod.name };
  const own = { metadata: { annotations: { [key]: value || null } } };
  const templated = { spec: { template: own } };
  const special: Readonly<Record<string, readonly [string, object]>> = {
    Pod: ['api', own],
    CronJob: ['apis/batch', { spec: { jobTemplate: templated } }],
  };
  const [group, body] = special[kind] ?? ['apis/apps', templated];
  const path = `/${group}/v1/namespaces/${pod.namespace}/${kind.toLowerCase()}s/${name}`;
  const headers = { 'content-type': 'application/merge-patch+json' };
  const reply = await session.call({ method: 'PATCH', path, headers, body });
  if (reply.code === 200) return undefined;
  return (reply.body as { readonly message?: string }).message ?? String(reply.body);
}

function Ports({ id }: { id: string }) {
  const { t } = useTranslation('images');
  const second = useTime((s) => Math.floor(s.now / 1e6));
  const {
    listening = [],
    closed = [],
    anyPort,
  } = useAsked({ ask: 'container', id }, second).value ?? {};
  return (
    <>
      {listening.length > 0 && (
        <p className="dim">{t('listening', { ports: listening.join(', ') })}</p>
      )}
      {anyPort && <p className="dim">{t('anyPort')}</p>}
      {closed.length > 0 && (
        <p className="image-note warning-note">{t('closed', { ports: closed.join(', ') })}</p>
      )}
    </>
  );
}

interface Props {
  readonly pod: PodRow;
  readonly object: Loose | undefined;
  readonly spec: ContainerSpec;
  readonly status: ContainerStatus | undefined;
}

/** The open ports of a container, and a note when its image is a stand-in or cannot be pulled. */
export function ContainerImage({ pod, object, spec, status }: Props) {
  const { t } = useTranslation('images');
  const { name = '', image = '' } = spec;
  const [note] = useAsked({ ask: 'imageNotes', images: [image] }, 0).value ?? [];
  const value = standInText(object?.metadata?.annotations, name);
  const id = status?.containerID?.replace('containerd://', '');
  const found = note?.kind === 'private' && id ? 'standIn' : note?.kind;
  const program = ownCodeOf(spec);
  const kind =
    value && (found ?? 'standIn') === 'standIn' ? 'described' : (found ?? (program && 'code'));
  const workload = workloadOf(pod);
  return (
    <>
      {id && status?.state?.running && <Ports id={id} />}
      {kind && (
        <div className="image-note warning-note">
          <RichText
            text={t(`note.${kind}`, literals({ image, value, program, meant: note?.meant }))}
          />{' '}
          {(kind === 'standIn' || kind === 'described' || kind === 'code') && (
            <StandInForm
              key={pod.uid}
              read={() => value ?? ''}
              isValid={isValidStandIn}
              effect={
                workload
                  ? t('effect.template', { kind: workload.kind, name: workload.name })
                  : t('effect.pod')
              }
              onSave={(text) => annotate(pod, standInKey(name), text)}
            />
          )}
        </div>
      )}
    </>
  );
}
