import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const STATE = '.status.containerStatuses[0]';

describe('[KU60] ports belong to the process', () => {
  it.each([
    ['declared', 'image: nginx', 80, 'Welcome to nginx'],
    ['command', "image: nginx, command: [nginx, -g, 'daemon off;']", 80, 'Welcome to nginx'],
    [
      'script',
      `image: nginx, command: [sh, -c, "echo hi > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]`,
      80,
      'hi',
    ],
    ['daemon', "image: nginx, command: [sh, -c, 'nginx; sleep 1d']", 80, 'Welcome to nginx'],
    [
      'applet',
      "image: busybox, args: [sh, -c, 'echo hi > index.html; httpd -f -p 8080']",
      8080,
      'hi',
    ],
    ['unlisted', 'image: grafana/grafana, command: [grafana, server]', 3000, 'grafana'],
    ['rootless', 'image: nginxinc/nginx-unprivileged', 8080, 'Welcome to nginx'],
    ['apache', 'image: httpd:2.4-alpine', 80, 'It works!'],
    ['python', 'image: python:3, args: [python, -m, http.server, "81"]', 81, 'Directory listing'],
    [
      'netexec',
      'image: registry.k8s.io/e2e-test-images/agnhost:2.53, args: [netexec, --http-port=82]',
      82,
      'NOW: ',
    ],
    ['echo', "image: hashicorp/http-echo, args: ['-listen=:83', -text=hi]", 83, 'hi'],
    [
      'hello',
      'image: gcr.io/google-samples/hello-app:2.0, env: [{ name: PORT, value: "84" }]',
      84,
      'Version: 2.0.0',
    ],
    [
      'bootcamp',
      'image: gcr.io/google-samples/kubernetes-bootcamp:v1',
      8080,
      'Running on: bootcamp . v=1',
    ],
    ['hpa', 'image: registry.k8s.io/hpa-example', 80, 'OK!'],
    ['grafana', 'image: grafana/grafana', 3000, 'pages are not modelled'],
  ])('%s listens on its own port and not on containerPort', async (name, fields, port, text) => {
    await lab.start(name, `{ ${fields}, ports: [{ containerPort: 7777 }] }`);
    expect(await lab.get(name, `:${port}`)).toMatch(new RegExp(`^200 .*${text}`, 's'));
    expect(await lab.get(name, ':7777')).toBe('000');
  });

  it('opens none for agnhost without arguments', async () => {
    await lab.start('paused', '{ image: registry.k8s.io/e2e-test-images/agnhost:2.53 }');
    expect(await lab.kubectl('logs paused')).toBe('Paused\nSignals registered');
    expect(await lab.get('paused', ':8080')).toBe('000');
  });

  it("serves agnhost's own files until they are moved", async () => {
    await lab.start(
      'files',
      '{ image: registry.k8s.io/e2e-test-images/agnhost:2.55, args: [test-webserver] }',
    );
    expect(await lab.get('files', '/localhost.crt')).toMatch(/^200 .*BEGIN CERTIFICATE/);
    await lab.sh('files', 'mv -v /localhost.crt /tmp/');
    expect(await lab.get('files', '/localhost.crt')).toMatch(/^404/);
  });

  it('fails the second server on a port of a Pod or of a node', async () => {
    await lab.start('two', '{ image: nginx }, { name: second, image: nginx }');
    expect(await lab.kubectl('logs two -c second')).toContain(
      '0.0.0.0:80 failed (98: Address already in use)',
    );
    await lab.start('host-1', '{ image: redis }', 'hostNetwork: true, nodeName: worker-1');
    await lab.start('host-2', '{ image: redis }', 'hostNetwork: true, nodeName: worker-1');
    expect(await lab.kubectl('logs host-2')).toContain('Address already in use');
  });

  it('keeps a server on 127.0.0.1 inside its Pod', async () => {
    await lab.start('local', '{ image: python:3, args: [python, -m, http.server, -b, 127.0.0.1] }');
    expect(await lab.get('local', ':8000')).toBe('000');
    expect(await lab.sh('local', 'curl -s localhost:8000')).toContain('Directory listing');
  });

  it('lets a probe reach another container of the Pod', async () => {
    const probing =
      '{ image: busybox, args: [sleep, 1d], readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } }';
    await lab.start('probed', `${probing}, { name: web, image: nginx }`);
    expect(await lab.kubectl('get pod probed')).toContain('2/2');
    expect(await lab.kubectl('logs probed -c web --tail=1')).toMatch(
      /^10\.244\.\d\.1 - - \[\d\d\/\w+\/[\d:]+ \+0000\] "GET \/ HTTP\/1.1" 200 \d+ "-" "kube-probe/,
    );
  });
});

describe('[KU61] an image outside of the catalogue', () => {
  it('serves the declared ports, is reported, and follows its annotation', async () => {
    const probe = 'readinessProbe: { exec: { command: [/health] } }';
    await lab.start(
      'shop',
      `{ image: acme/shop:1, command: [java, -jar, a.jar], ports: [{ containerPort: 90 }], ${probe} }`,
    );
    expect(await lab.get('shop', ':90')).toBe('200 Stand-in for acme/shop:1 in Pod shop');
    expect(await lab.field('shop', `${STATE}.ready`)).toBe('true');
    expect(await lab.events('shop')).toMatch(/NotModelled.*stand-in that answers HTTP on port 90/);
    await lab.kubectl("annotate pod shop kubarium/stand-in='listen=91 after=20s exit=3'");
    await lab.cluster.advance('15s');
    expect(await lab.get('shop', ':90')).toBe('000');
    expect(await lab.get('shop', ':91')).toMatch(/^200/);
    await lab.cluster.advance('10s');
    expect(await lab.field('shop', `${STATE}..terminated.exitCode`)).toContain('3');
  });

  it.each([
    ['needy', 'needs=DB_URL', 'the variable DB_URL is not set'],
    ['wrong', 'listen=99999', 'invalid "listen=99999"'],
  ])('%s fails for the annotation %s', async (name, value, log) => {
    await lab.kubectl(
      `run ${name} --image=acme/shop:1 --restart=Never --annotations=kubarium/stand-in=${value}`,
    );
    await lab.cluster.advance('10s');
    expect(await lab.kubectl(`logs ${name}`)).toContain(log);
    expect(await lab.field(name, '.status.phase')).toBe('Failed');
  });

  it('completes as an init container', async () => {
    await lab.start(
      'migrated',
      '{ image: nginx:1.27 }',
      'initContainers: [{ name: i, image: acme/migrate }]',
    );
    await lab.cluster.advance('5s');
    expect(await lab.field('migrated', '.status.phase')).toBe('Running');
  });

  it('needs a pull secret for a private registry, also when the node has the image', async () => {
    const image = '{ image: hub.corp.io/shop:1 }';
    await lab.start('with', image, 'nodeName: worker-1, imagePullSecrets: [{ name: corp }]');
    const events = await lab.events('with');
    expect(events).toContain('Unable to retrieve some image pull secrets (corp)');
    expect(events).toMatch(
      /image "hub.corp.io\/shop:1": failed to pull .*no basic auth credentials/,
    );
    await lab.kubectl(
      'create secret docker-registry corp --docker-server=hub.corp.io --docker-username=a --docker-password=b',
    );
    await lab.cluster.advance('30s');
    expect(await lab.field('with', `${STATE}.imageID`)).toMatch(
      /^hub.corp.io\/shop@sha256:\w{64}$/,
    );
    await lab.start('without', image, 'nodeName: worker-1');
    expect(await lab.events('without')).toContain('ErrImagePull');
  });
});

describe('[KU91] own code', () => {
  it.each([
    [
      'flask',
      'image: python:3.12-slim, command: [python, /app/app.py], ports: [{ containerPort: 8000 }]',
    ],
    ['binary', 'image: acme/shop, command: [/app], ports: [{ containerPort: 8000 }]'],
    ['inline', `image: node:22-alpine, args: [node, -e, "http.createServer().listen(8000)"]`],
    [
      'npm',
      "image: node:22, command: [sh, -c, 'npm ci && npm run build && exec npm start'], env: [{ name: PORT, value: '8000' }]",
    ],
    [
      'wsgi',
      "image: python:3.12, command: [bash, -ec, 'pip install gunicorn; python migrate.py && gunicorn -b 0.0.0.0:8000 app:app']",
    ],
    [
      'jar',
      'image: eclipse-temurin:21, command: [java, -jar, a.jar], tty: true, ports: [{ containerPort: 8000 }]',
    ],
    [
      'built',
      "image: golang, command: [sh, -c, 'go build -o app . && ./app'], ports: [{ containerPort: 8000 }]",
    ],
  ])('%s is played by a stand-in, and is no warning', async (name, fields) => {
    const hook = `lifecycle: { postStart: { exec: { command: [perl, -e, '1'] } } }`;
    await lab.start(name, `{ ${fields}${name === 'flask' ? `, ${hook}` : ''} }`);
    expect(await lab.get(name, ':8000')).toMatch(/^200 Stand-in/);
    expect(await lab.events(name)).toMatch(/stand-in that answers HTTP on port 8000/);
    expect(await lab.kubectl(`events --for pod/${name}`)).not.toContain('Warning');
  });

  it('lets the program after it start, and is not modelled for a user', async () => {
    await lab.start(
      'first',
      "{ image: python:3, command: [sh, -c, 'python gen.py && python -m http.server'] }",
    );
    expect(await lab.get('first', ':8000')).toContain('Directory listing');
    expect(await lab.sh('first', 'python -c "print(1)"')).toContain(
      'not modelled: code for python',
    );
    expect(await lab.sh('first', 'pip install a')).toContain('not modelled: program pip');
  });

  it('needs an image that has its interpreter', async () => {
    await lab.start('lacking', '{ image: busybox, command: [python, a.py] }');
    expect(await lab.events('lacking')).toContain('executable file not found');
  });

  it('says in a Job that its success is assumed', async () => {
    const said = await lab.kubectl('create job once --image=python:3 -- python -c "print(1)"');
    expect(said).toMatch(/Warning: .*"once" \(python\) does not run.*exit 0 is assumed/);
    await lab.cluster.advance('20s');
    expect(await lab.kubectl('get job once')).toContain('Complete');
    expect(await lab.kubectl('logs job/once')).toContain(
      'the code did not run, and exit 0 is assumed',
    );
  });
});

describe('[KU62] programs of the catalogue', () => {
  it.each([
    ['pg', 'image: postgres', 'Failed', 'You must specify POSTGRES_PASSWORD'],
    [
      'my',
      'image: mysql:8, env: [{ name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1" }]',
      'Running',
      'ready for connections',
    ],
    [
      'py',
      "image: python, command: [python3, -c, 'print(1)']",
      'Succeeded',
      'the code did not run, and exit 0 is assumed',
    ],
    [
      'pi',
      "image: perl, command: [perl, -Mbignum=bpi, -wle, 'print bpi(2000)']",
      'Succeeded',
      /^3\.14159\d{1985}780275901$/,
    ],
    ['version', 'image: node:22.11, args: [node, -v]', 'Succeeded', 'v22.11.0'],
    ['detached', 'image: nginx, command: [nginx]', 'Succeeded', 'start worker processes'],
    ['env', 'image: nginx, args: [env]', 'Succeeded', /^PATH=/],
    [
      'user',
      'image: nginx, securityContext: { runAsUser: 1000 }',
      'Failed',
      'client_temp" failed (13: Permission denied)',
    ],
  ])('%s: %s is %s', async (name, fields, phase, log) => {
    await lab.start(name, `{ ${fields} }`, 'restartPolicy: Never');
    await lab.cluster.advance('5s');
    expect(await lab.kubectl(`logs ${name}`)).toMatch(log);
    expect(await lab.field(name, '.status.phase')).toBe(phase);
  });

  it('refuse to run as root under runAsNonRoot', async () => {
    await lab.start('root', '{ image: nginx }', 'securityContext: { runAsNonRoot: true }');
    expect(await lab.events('root')).toContain('has runAsNonRoot and image will run as root');
  });

  it("store the guestbook's entries in Redis", async () => {
    const samples = 'us-docker.pkg.dev/google-samples/containers/gke';
    await lab.start('book', `{ image: ${samples}/gb-frontend:v5 }`);
    expect(await lab.get('book', '/guestbook.php?cmd=get')).toMatch(/^500 .*redis-follower/);
    await lab.kubectl('run redis-leader --image=docker.io/redis:6.0.5 --port=6379 --expose');
    await lab.kubectl(
      `run redis-follower --image=${samples}/gb-redis-follower:v2 --port=6379 --expose`,
    );
    await lab.cluster.advance('10s');
    await lab.get('book', '/guestbook.php?cmd=set&value=a%20b');
    expect(await lab.get('book', '/guestbook.php?cmd=get')).toBe('200 {"data": "a b"}');
  });
});

describe('[KU63] the environment', () => {
  it('has escapes, resources by their divisor, and the variables of Services', async () => {
    const resource = (name: string, ref: string): string =>
      `{ name: ${name}, valueFrom: { resourceFieldRef: { resource: ${ref} } } }`;
    const env = [
      "{ name: a.b, value: x }, { name: A, value: '$(a.b) $$(a.b) $$P $(LATER) $(KUBERNETES_SERVICE_PORT)' }",
      resource('B', 'limits.cpu'),
      resource('C', 'limits.cpu, divisor: 1m'),
      resource('D', 'requests.memory'),
      resource('LATER', 'limits.memory, divisor: 1Mi'),
    ];
    const resources = 'resources: { limits: { cpu: 1250m }, requests: { memory: 64Mi } }';
    await lab.start(
      'vars',
      `{ image: busybox, args: [echo, '$(A)|$(B)|$(C)|$(D)|$(LATER)'], env: [${env.join()}], ${resources} }`,
    );
    expect(await lab.kubectl('logs vars')).toBe('x $(a.b) $P $(LATER) 443|2|1250|67108864|8092');
  });

  it('has the qualified host name, and search domains by the version of BusyBox', async () => {
    await lab.start('old', '{ image: busybox:1.28, args: [sleep, 1d] }', 'subdomain: web');
    await lab.start('new', '{ image: busybox:1.36, args: [sleep, 1d] }');
    expect(await lab.sh('old', 'hostname; hostname -f')).toBe(
      'old\nold.web.default.svc.cluster.local',
    );
    expect(await lab.sh('old', 'nslookup kubernetes.default')).toMatch(/Address 1: 10.96.0.1\b/);
    expect(await lab.sh('new', 'nslookup kubernetes.default')).toContain('NXDOMAIN');
  });

  it('refuses variables that double themselves', async () => {
    const env = Array.from(
      { length: 60 },
      (_, i) => `{ name: V${i}, value: '$(V${i - 1})$(V${i - 1})' }`,
    );
    await lab.start('huge', `{ image: busybox, env: [${env.join()}] }`, 'restartPolicy: Never');
    expect(await lab.kubectl('logs huge')).toContain('argument list too long');
  });
});
