import type { ApiCase } from '../../../../src/tooling/testing/golden/apiCase.ts';
import { CASE_SERVICE_RANGE } from '../../../../src/tooling/testing/golden/apiCase.ts';
import { difference } from '../../../../src/tooling/testing/golden/difference.ts';
import { readGolden } from '../../../../src/tooling/testing/golden/goldenFiles.ts';
import { startControlPlane } from '../common/ControlPlane.ts';
import type { Change, Recorder } from '../Recorder.ts';
import { HttpServer } from './HttpServer.ts';
import { recordCase } from './recordCase.ts';
import { startServiceNetwork } from './serviceNetwork.ts';

/** As kubeadm sets them, and as the simulated server has them. */
const FLAGS = {
  'authorization-mode': 'Node,RBAC',
  'enable-admission-plugins': 'NodeRestriction',
  'service-cluster-ip-range': CASE_SERVICE_RANGE,
};

function changeOf(stored: ApiCase, recorded: ApiCase): Change {
  if (stored.steps.every((step) => step.response === undefined)) return 'new';
  const found = difference(stored.steps, recorded.steps, 'steps');
  return found?.equal === false ? { differsAt: found.path } : 'same';
}

/** Records all cases from one kube-apiserver. */
export const API_RECORDER: Recorder = {
  programs: ['etcd', 'kube-apiserver'],
  async record(recording) {
    const { folder, names, work } = recording;
    startServiceNetwork();
    const plane = await startControlPlane(work, { flags: FLAGS });
    const server = new HttpServer(plane.url);
    // The custom resources of other cases would show in discovery.
    const first = names.filter((name) => name.startsWith('discovery/'));
    for (const name of new Set([...first, ...names])) {
      try {
        const stored = readGolden(folder, name) as ApiCase;
        const recorded = await recordCase(name, stored, server);
        recording.save(name, recorded, changeOf(stored, recorded));
      } catch (error) {
        console.error(`api/${name}: ${String(error)}`);
      }
    }
    await plane.stop();
  },
};
