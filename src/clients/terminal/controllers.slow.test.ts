import { describe, expect, it, onTestFinished } from 'vitest';
import {
  DEFINE_GREETING,
  INSTALL_GREETER,
  writeFile,
} from '../../tooling/testing/greeterExample.ts';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';

const ADMIN =
  'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:greeter > /dev/null';

const PLACES = {
  'the terminal': { start: 'bash controller.sh > log 2>&1 & sleep 2', log: 'cat log' },
  'a Pod': { start: INSTALL_GREETER, log: 'kubectl logs deploy/greeter' },
};

/** Each keeps a ConfigMap with the text of a Greeting, in another style. */
const STYLES = {
  'a polling loop with a generator': `while true; do
  for name in $(kubectl get greetings -o jsonpath='{.items[*].metadata.name}'); do
    text=$(kubectl get greeting/$name -o go-template='{{.spec.text}}')
    kubectl create configmap $name --from-literal=text="$text" --dry-run=client -o yaml | kubectl apply -f -
    kubectl label cm $name made=yes --overwrite
  done
  kubectl get cm -l made -o custom-columns=NAME:.metadata.name --no-headers | while read name; do
    kubectl get greeting $name > /dev/null 2>&1 || kubectl delete configmap $name
  done
  sleep 2
done`,
  'watch events, line by line, with a here-document': `kubectl get greetings.example.com -A -w --output-watch-events -o json | while read -r event; do
  name=$(jq -r .object.metadata.name <<< "$event")
  case $(jq -r .type <<< "$event") in
    DELETED) kubectl -n default delete cm "$name" --ignore-not-found ;;
    *) kubectl apply --server-side -f - <<EOF
apiVersion: v1
kind: ConfigMap
metadata: { name: $name }
data: { text: "$(jq -r .object.spec.text <<< "$event")" }
EOF
  esac
done`,
  'streamed JSON with a finalizer': `set -euo pipefail
kubectl get greetings --watch -o json | jq --unbuffered -c . | while read -r g; do
  name=$(echo "$g" | jq -r .metadata.name)
  if [ "$(echo "$g" | jq -r '.metadata.deletionTimestamp // empty')" ]; then
    kubectl delete cm $name --ignore-not-found
    kubectl patch greeting $name --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]' 2> /dev/null || true
    continue
  fi
  kubectl patch greeting $name --type merge -p '{"metadata":{"finalizers":["example.com/clean"]}}'
  kubectl get cm $name &> /dev/null || kubectl create -f <(kubectl create cm $name --dry-run=client -o json)
  kubectl get cm $name -o json | jq --argjson g "$g" '.data.text = $g.spec.text' | kubectl replace -f -
  kubectl annotate greeting $name seen=yes --overwrite
done`,
  'jsonpath with event types': `kubectl get greetings -w --output-watch-events -o jsonpath='{.type} {.object.metadata.name} {.object.spec.text}{"\\n"}' |
while read -r type name text; do
  if [ $type = DELETED ]; then kubectl delete cm/$name --wait=false; continue; fi
  kubectl create cm $name --from-literal "text=$text" -o yaml --dry-run=client > /tmp/cm.yaml
  kubectl apply -f /tmp/cm.yaml
done`,
};

const LOOPS = {
  'one after the other': '',
  'in ever more jobs': '& kubectl annotate $g n=$RANDOM --overwrite &',
};

async function defined(script?: string): Promise<TerminalLab> {
  const lab = new TerminalLab(1, 1);
  onTestFinished(() => lab.close());
  expect(await lab.run(DEFINE_GREETING)).toBe('');
  if (script) expect(await lab.run(writeFile('controller.sh', script) + ADMIN)).toBe('');
  return lab;
}

describe.each(Object.entries(PLACES))('[KC28] a controller in %s', (_, { start, log }) => {
  it('keeps the Deployment and the status of a Greeting', async () => {
    const lab = await defined();
    await lab.run(start);
    const table = 'sleep 15; kubectl get greetings --no-headers';
    await lab.run('kubectl apply -f greeting.yaml');
    expect(await lab.run(table), await lab.run(log)).toMatch(/^hello +Hello +2 +2\n$/);
    await lab.run(
      'kubectl delete deployment hello; sleep 3; kubectl scale deploy hello --replicas=5',
    );
    expect(await lab.run(table)).toMatch(/^hello +Hello +2 +2\n$/);
    await lab.run('kubectl delete greeting hello; sleep 5');
    expect(await lab.run('kubectl get deploy -l greeting -o name')).toBe('');
    expect(await lab.run(log)).not.toMatch(/error|not modelled/i);
  });

  it.each(Object.entries(STYLES))('works as %s', async (_style, script) => {
    const lab = await defined(script);
    await lab.run(start);
    const text = "sleep 5; kubectl get cm hello --ignore-not-found -o jsonpath='{.data.text}'";
    await lab.run('kubectl apply -f greeting.yaml');
    expect(await lab.run(text), await lab.run(log)).toBe('Hello');
    await lab.run(`kubectl patch greeting hello --type=merge -p '{"spec":{"text":"안녕 all"}}'`);
    expect(await lab.run(text), await lab.run(log)).toBe('안녕 all');
    expect(await lab.run('kubectl delete greeting hello')).toContain('deleted');
    expect(await lab.run(text), await lab.run(log)).toBe('');
    expect(await lab.run(log)).not.toMatch(/error|not modelled/i);
  });

  it.each(Object.entries(LOOPS))(
    '[KC93] reacts to its own writes %s at a limited rate',
    async (_how, more) => {
      const lab = await defined(`kubectl get greetings -w -o name | while read -r g; do
  kubectl patch $g --type=merge -p '{"spec":{"text":"'$RANDOM'"}}' ${more}
done`);
      await lab.run(start);
      await lab.run('kubectl apply -f greeting.yaml');
      const counted = await lab.run(
        'sleep 10; kubectl get greeting hello -o jsonpath={.metadata.generation}',
      );
      expect(Number(counted)).toBeGreaterThan(20);
      expect(Number(counted)).toBeLessThan(110);
    },
  );
});

it('[KC93] slows a loop in the foreground of the terminal too', async () => {
  const lab = await defined(`kubectl get greetings -w -o name | while read -r g; do
  kubectl patch $g --type=merge -p '{"spec":{"text":"'$RANDOM'"}}' > /dev/null
done`);
  await lab.run('kubectl apply -f greeting.yaml; timeout 3 bash controller.sh');
  const writes = await lab.run('kubectl get greeting hello -o jsonpath={.metadata.generation}');
  expect(Number(writes)).toBeGreaterThan(10);
  expect(Number(writes)).toBeLessThan(35);
});
