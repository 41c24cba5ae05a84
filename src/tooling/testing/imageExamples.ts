const WAIT = 'sleep 25';

/** Returns the terminal lines that lead to each state of an image's picture, for a Deployment with this name. */
export function imageExamples(name = 'hello', tag = 'v1') {
  const [image, locked] = [`team/${name}:${tag}`, `registry.example.com/${name}:${tag}`];
  const build = (as = image, version = 1) =>
    `printf 'FROM nginx:1.27\\nENV VERSION=${version}\\n' > Dockerfile && docker build -t ${as} .`;
  const push = (as = image, version = 1) => [build(as, version), `docker push ${as}`];
  const deploy = (from: string, replicas: number, container = {}, pod = {}) => {
    const labels = { app: name };
    const containers = [{ name: 'app', image: from, ...container }];
    const template = { metadata: { labels }, spec: { containers, ...pod } };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    const manifest = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec };
    return [`echo '${JSON.stringify(manifest)}' | kubectl apply -f -`, WAIT];
  };
  const load = (as = image) => `minikube image load ${as}`;
  const withSecret = (flags: string) => [
    'docker login registry.example.com -u me -p secret',
    ...push(locked),
    `kubectl create secret docker-registry ${name}-login --docker-server=registry.example.com --docker-username=me --docker-password=secret ${flags}`,
    ...deploy(locked, 3, {}, { imagePullSecrets: [{ name: `${name}-login` }] }),
  ];
  const running = [...push(), ...deploy(image, 2)];
  const onlyLocal = [build(), ...deploy(image, 3)];
  const loaded = [build(), load(), ...deploy(image, 3)];
  return {
    onlyLocal,
    retrying: [...onlyLocal, 'sleep 100', `docker push ${image}`],
    loaded,
    newerInCache: [...loaded, build(image, 2), load()],
    alwaysAsks: [build(name), load(name), ...deploy(name, 3)],
    never: [...push(), ...deploy(image, 2, { imagePullPolicy: 'Never' })],
    newerOnComputer: [...running, build(image, 2)],
    newerInRegistry: [...running, ...push(image, 2)],
    tagOnComputer: [...running, build(`${image}.1`, 2)],
    tagInRegistry: [...running, ...push(`${image}.1`, 2)],
    mixed: [...running, ...push(image, 2), ...deploy(image, 5)],
    wrongTag: [...running, ...deploy(`${image}1`, 2)],
    crashes: [
      ...running,
      ...push(`${image}.1`, 2),
      ...deploy(`${image}.1`, 2, {
        command: ['false'],
        readinessProbe: { tcpSocket: { port: 80 } },
      }),
    ],
    secret: withSecret('-n kube-public'),
    unlocked: withSecret(''),
    missing: deploy('nginx:1.277', 10),
    pulled: deploy('httpd:2.4', 2),
    invalid: deploy('team/Hello:v1', 1),
    noPods: deploy('httpd:2.4', 0),
  };
}
