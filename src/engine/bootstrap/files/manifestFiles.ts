import { goYaml } from '../../go/yaml/goYaml.ts';
import { MANIFEST_FOLDER } from '../../api/ClusterCommand.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { FileSet } from './FileSet.ts';
import { fileOf, PRIVATE } from './FileSet.ts';

/** Returns the manifests of `controlPlanePods`, without what the kubelet adds to them. */
export function manifestFiles(pods: readonly Pod[], at: number): FileSet {
  return Object.fromEntries(
    pods.map((pod) => {
      const name = pod.metadata!.labels!['component']!;
      const { nodeName: _, tolerations: __, ...spec } = pod.spec!;
      const manifest = { apiVersion: 'v1', kind: 'Pod', metadata: { ...pod.metadata, name }, spec };
      return [`${MANIFEST_FOLDER}/${name}.yaml`, fileOf(goYaml(manifest), at, PRIVATE)];
    }),
  );
}
