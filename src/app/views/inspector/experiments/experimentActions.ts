import { choosePace } from '../../../base/session/choosePace.ts';
import { session } from '../../../base/session/session.ts';
import { director } from '../../../base/stores/Director.ts';
import { useView } from '../../../base/stores/viewStore.ts';

/** Runs the clock. Leaves the pace Story, which would wait at each of thousands of hops. */
export function runClock(): void {
  if (useView.getState().pace === 'story') choosePace(10);
  director.play();
}

/** Creates one Pod in the namespace `default`. */
export function createPod(name: string) {
  const body = { metadata: { name }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  return session.call({ method: 'POST', path: '/api/v1/namespaces/default/pods', body });
}

/** Sets the image of the Deployment `default/web`. */
export function setImage(value: string) {
  return session.call({
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/json-patch+json' },
    body: [{ op: 'replace', path: '/spec/template/spec/containers/0/image', value }],
  });
}
