import type { Application, AppWorkload } from '../../../../protocol/application.ts';

/** Shows the IP address of each Pod of the workloads among `keys`. */
export function withAddresses(all: Application, keys: readonly string[] = []): Application {
  const addressed = (one: AppWorkload): AppWorkload =>
    one.kind !== 'Pod' && keys.includes(one.key)
      ? { ...one, pods: one.pods.map((pod) => ({ ...pod, address: pod.ip })) }
      : one;
  const namespaces = all.namespaces.map((one) => ({
    ...one,
    workloads: one.workloads.map(addressed),
  }));
  return { ...all, namespaces };
}
