import { expect, it } from 'vitest';
import { DEFINE_GREETING, INSTALL_GREETER } from '../../../../tooling/testing/greeterExample.ts';
import { TerminalLab } from '../../../../tooling/testing/TerminalLab.ts';

it("[KC28] watches, applies and patches with the rights of the Pod's account", async () => {
  const lab = new TerminalLab(1, 1);
  await lab.run(`${DEFINE_GREETING}\n${INSTALL_GREETER}`);
  const log = await lab.run('kubectl apply -f greeting.yaml; sleep 1; kubectl logs deploy/greeter');
  expect(log.split('\n').slice(1, 3)).toEqual([
    'deployment.apps/hello created',
    'greeting.example.com/hello patched',
  ]);
  expect(await lab.run('kubectl exec deploy/greeter -- kubectl label greeting hello a=b')).toMatch(
    /^Error from server \(Forbidden\): .*:greeter" cannot patch resource "greetings"/,
  );
  const patch = 'patch deploy hello --subresource=status -p {}';
  for (const kubectl of [
    'kubectl exec deploy/greeter -- kubectl',
    'kubectl --as=system:serviceaccount:default:greeter',
  ])
    expect(await lab.run(`${kubectl} ${patch}`)).toContain(
      'cannot get resource "deployments/status"',
    );
});

it('[KC28] takes flags among the words of a verb, arguments without dashes, and a spoiled cache', async () => {
  const lab = new TerminalLab(1, 1);
  await lab.run(`kubectl create rolebinding e --clusterrole=edit --serviceaccount=default:default
kubectl run c --image=alpine/k8s:1.36.3 -- sleep 1d; kubectl wait --for=condition=Ready pod/c`);
  const script = `mkdir -p ~/.kube/cache/discovery; echo [null,{}] > ~/.kube/cache/discovery/resources.json
kubectl create --image nginx deploy a; kubectl auth can-i "*" "*"
kubectl run b --image=busybox sleep 9; kubectl run d --image=busybox -- x --y=false
kubectl get po b d -o jsonpath={..args}`;
  expect(await lab.run(`kubectl exec c -- bash -c '${script}'`)).toBe(
    'deployment.apps/a created\nno\npod/b created\npod/d created\n["sleep","9"] ["x","--y=false"]',
  );
});

it('[KC28] refuses to restart what the terminal refuses', async () => {
  const lab = new TerminalLab(1, 1);
  await lab.run(`kubectl create rolebinding e --clusterrole=edit --serviceaccount=default:default
kubectl run c --image=alpine/k8s:1.36.3 -- sleep 1d; kubectl wait --for=condition=Ready pod/c
kubectl create deploy a --image=nginx --replicas=0; kubectl rollout pause deploy/a`);
  for (const kubectl of ['kubectl exec c -- kubectl', 'kubectl']) {
    expect(await lab.run(`${kubectl} rollout restart deploy/a`)).toMatch(
      /^error: deployments.apps "a" can't restart paused deployment \(run rollout resume first\)\n/,
    );
    expect(await lab.run(`${kubectl} rollout restart pod/c`)).toMatch(
      /^error: pods "c" restarting is not supported\n/,
    );
  }
  await lab.run('kubectl rollout resume deploy/a');
  expect(await lab.run('kubectl exec c -- kubectl rollout restart deploy/a')).toBe(
    'deployment.apps/a restarted\n',
  );
});
