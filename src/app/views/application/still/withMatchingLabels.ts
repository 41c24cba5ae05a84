import type { Application, AppNamespace, AppPod } from '../../../../protocol/application.ts';

function labeled(namespace: AppNamespace, keys: readonly string[]): AppNamespace {
  const services = namespace.services.filter(({ key }) => keys.includes(key));
  if (services.length === 0) return namespace;
  const withLabels = (pod: AppPod): AppPod => {
    const selecting = services.filter(({ endpoints }) => endpoints.some((e) => e.pod === pod.key));
    return { ...pod, labels: [...new Set(selecting.flatMap(({ selector }) => selector))] };
  };
  const workloads = namespace.workloads.map((one) => ({ ...one, pods: one.pods.map(withLabels) }));
  return { ...namespace, workloads };
}

/** Gives each Pod the labels by which the Services among `keys` select it. */
export function withMatchingLabels(all: Application, keys: readonly string[]): Application {
  return { ...all, namespaces: all.namespaces.map((namespace) => labeled(namespace, keys)) };
}
