import { PROVISIONED_BY } from '../../api/storage/provisioners.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Volume } from './match.ts';

/** The next step for a released volume. */
type Reclaim =
  | { readonly do: 'nothing' | 'delete' | 'wait' | 'unbind' }
  | { readonly do: 'scrub'; readonly pod: Pod }
  | { readonly do: 'fail'; readonly reason: string; readonly message: string };

const SCRUB = 'find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)"';

/** Returns the name of the Pod in `default` that empties a volume. */
export const recyclerName = (volume: Volume): string => `recycler-for-${volume.metadata?.name}`;

/** Models: pkg/volume/util/recyclerclient; upstream's image is debian-base. */
function recycle(volume: Volume, recycler: Pod | undefined): Reclaim {
  const { hostPath, nfs } = volume.spec ?? {};
  const { phase, message = 'pod failed' } = recycler?.status ?? {};
  const failure = { do: 'fail', reason: 'VolumeFailedRecycle' } as const;
  if (!hostPath && !nfs) return { ...failure, message: 'No recycler plugin found for the volume!' };
  if (phase === 'Failed') return { ...failure, message: `Recycle failed: ${message}` };
  if (recycler) return { do: phase === 'Succeeded' ? 'unbind' : 'wait' };
  const volumeMounts = [{ name: 'vol', mountPath: '/scrub' }];
  const spec = {
    restartPolicy: 'Never',
    activeDeadlineSeconds: 60,
    containers: [
      {
        name: 'pv-recycler',
        image: 'busybox:1.37',
        command: ['/bin/sh', '-c', SCRUB],
        volumeMounts,
      },
    ],
    volumes: [{ name: 'vol', ...(hostPath ? { hostPath } : { nfs }) }],
  };
  return { do: 'scrub', pod: { metadata: { name: recyclerName(volume) }, spec } as Pod };
}

/** Returns what the reclaim policy requires next. Models: reclaimVolume */
export function reclaimStep(volume: Volume, recycler: Pod | undefined): Reclaim {
  const { persistentVolumeReclaimPolicy: policy, csi, hostPath } = volume.spec ?? {};
  if (policy === 'Recycle') return recycle(volume, recycler);
  const by = volume.metadata?.annotations?.[PROVISIONED_BY];
  const isExternal = csi !== undefined || (by !== undefined && !by.startsWith('kubernetes.io/'));
  if (policy !== 'Delete' || isExternal) return { do: 'nothing' };
  if (/^\/tmp\/.+/.test(hostPath?.path ?? '')) return { do: 'delete' };
  const message = hostPath
    ? `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`
    : `error getting deleter volume plugin for volume "${volume.metadata?.name}": no deletable volume plugin matched`;
  return { do: 'fail', reason: 'VolumeFailedDelete', message };
}
