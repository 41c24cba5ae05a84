import { API_RECORDER } from './api/apiRecorder.ts';
import { CILIUM_RECORDER } from './cilium/ciliumRecorder.ts';
import { CONTROLLER_RECORDER } from './controller/controllerRecorder.ts';
import { KUBECTL_RECORDER } from './kubectl/kubectlRecorder.ts';
import { PROXY_RECORDER } from './proxy/proxyRecorder.ts';
import type { Recorder } from './Recorder.ts';
import { SCHEDULER_RECORDER } from './scheduler/schedulerRecorder.ts';
import { TRACES_RECORDER } from './traces/tracesRecorder.ts';

/** The recorder of each kind. */
export const RECORDERS: Readonly<Record<string, Recorder>> = {
  api: API_RECORDER,
  kubectl: KUBECTL_RECORDER,
  traces: TRACES_RECORDER,
  controller: CONTROLLER_RECORDER,
  scheduler: SCHEDULER_RECORDER,
  proxy: PROXY_RECORDER,
  cilium: CILIUM_RECORDER,
};
