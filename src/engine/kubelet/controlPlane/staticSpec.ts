import type { Pod } from '../../api/core/pod/fields.ts';
import { imageOf } from '../../runtime/images/imageOf.ts';
import type { StaticSpec } from '../../runtime/static/StaticPodRun.ts';
import { absolutePath } from '../../shell/paths.ts';
import { expandStatic } from '../environment.ts';

/** A Pod of the control plane with the file that holds it. */
export interface ControlPlaneManifest {
  /** Named for its node. */
  readonly pod: Pod;
  /** `namespace/name`. */
  readonly key: string;
  readonly path: string;
  readonly hash: string;
}

/** Returns what the runtime needs to start the first container of a manifest. */
export function staticSpec({ pod, key, path: file, hash }: ControlPlaneManifest): StaticSpec {
  const { spec } = pod;
  const c = spec!.containers![0]!;
  const { image = '', command, args } = c;
  const mounts = (c.volumeMounts ?? []).flatMap(({ name, mountPath = '', subPath = '' }) => {
    const host = spec!.volumes?.find((v) => v.name === name)?.hostPath?.path;
    if (host === undefined) return [];
    return [[absolutePath('/', mountPath), absolutePath('/', `${host}/${subPath}`)] as const];
  });
  const words = command?.length ? [...command, ...(args ?? [])] : (args ?? imageOf(image).cmd);
  return {
    key,
    hash,
    file,
    image,
    argv: expandStatic(words, c),
    env: Object.fromEntries((c.env ?? []).map((e) => [e.name ?? '', e.value ?? ''])),
    mounts: mounts.sort(([a], [b]) => a.length - b.length),
  };
}

/** Returns the parts of such a Pod that have no effect. */
export function unmodelledParts({ spec }: Pod): readonly string[] {
  const [c, other] = spec!.containers!;
  const probes = [c!.startupProbe, c!.livenessProbe, c!.readinessProbe];
  const parts = {
    'further containers': other ?? spec!.initContainers?.[0],
    'the Pod network': !spec!.hostNetwork,
    'resource limits': c!.resources?.limits,
    'probes other than httpGet': probes.some((probe) => probe && !probe.httpGet),
    'volumes other than hostPath': spec!.volumes?.some((v) => !v.hostPath),
    'another user': (c!.securityContext?.runAsUser ?? spec!.securityContext?.runAsUser ?? 0) > 0,
    'another restartPolicy': (spec!.restartPolicy ?? 'Always') !== 'Always',
    'a version other than 1.35 and 1.36': /\/kube-[^:]+:(?!v1\.3[56]\.)/.test(c!.image ?? ''),
  };
  return Object.entries(parts).flatMap(([name, isThere]) => (isThere ? name : []));
}
