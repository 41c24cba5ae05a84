import { automation } from '../../../../src/app/base/session/automation.ts';
import { openSubview } from '../../../../src/app/views/application/openSubview.ts';
import {
  type Exposed,
  exposedApp,
  ON_LOOPBACK,
} from '../../../../src/tooling/testing/exposedApp.ts';
import { until } from './waiting.ts';

const EXAMPLES: Readonly<Record<string, Exposed>> = {
  types: { spec: { type: 'LoadBalancer' }, replicas: 5 },
  targetPort: { spec: { type: 'NodePort' }, port: { targetPort: 3000 } },
  ingressPort: { port: { targetPort: 'http' }, ingressPort: 81 },
  loopback: { container: ON_LOOPBACK },
  headless: { spec: { clusterIP: 'None' }, denies: 'Ingress' },
};

const untilDrawn = (): Promise<void> => until(() => document.querySelector('.expose-picture'));

async function open(choices: Exposed) {
  if (choices.ingressPort) await automation.kubectl('minikube addons enable ingress');
  await automation.apply(exposedApp(choices));
  await automation.advance('60s');
  openSubview('service', `Service/default/${choices.name}`);
  await untilDrawn();
  return { steps: 1, places: ['page', 'present'] as const, show: untilDrawn };
}

/** Returns the examples of an opened Service. `named` may lengthen its name. */
export function serviceExhibits(named: (name: string) => string) {
  return Object.fromEntries(
    Object.entries(EXAMPLES).map(([name, choices]) => [
      name,
      { scenario: 'default', open: () => open({ ...choices, name: named('web') }) },
    ]),
  );
}
