import { beforeAll, describe, expect, it } from 'vitest';
import { plainText } from '../../../../protocol/markup.ts';
import { DiagnosisLab } from '../../../../tooling/testing/DiagnosisLab.ts';

const SECRET = 'tulip-4711';

const object = (kind: string, name: string, rest: string): string =>
  `---\n{ apiVersion: v1, kind: ${kind}, metadata: { name: ${name}, labels: { app: ${name} } }, ${rest} }\n`;
const pod = (name: string, container: string, spec = ''): string =>
  object('Pod', name, `spec: { containers: [{ name: main, ${container} }], ${spec} }`);
const at = (path: string, more = ''): string =>
  `volumeMounts: [{ name: v, mountPath: ${path}, ${more} }]`;
const volume = (source: string): string => `volumes: [{ name: v, ${source} }]`;
const onNode = (name: string): string =>
  `nodeName: worker-1, ${volume(`hostPath: { path: /srv/${name} }`)}`;
const only = (capabilities: string): string =>
  `securityContext: { capabilities: { drop: [ALL], add: [${capabilities}] } }`;
const script = (text: string): string => `image: busybox, command: [sh, -c, '${text}']`;

/** A value that starts with `@` is a key of the Secret. */
function env(line: string): string {
  const entries = line.split(' ').map((pair) => {
    const [name, value = ''] = pair.split('=');
    return value.startsWith('@')
      ? { name, valueFrom: { secretKeyRef: { name: 'login', key: value.slice(1) } } }
      : { name, value };
  });
  return `env: ${JSON.stringify(entries)}`;
}

const FILES = volume('configMap: { name: files, defaultMode: 0755 }');
const CONFIG =
  object(
    'ConfigMap',
    'files',
    `data: ${JSON.stringify({ 'crlf.sh': '#!/bin/sh\r\nsleep 9\r\n', 'bom.sh': '\uFEFF#!/bin/sh\nsleep 9\n', 'bash.sh': '#!/bin/bash\nsleep 9\n', 'site.conf': 'server {\n  lisen 80;\n}\n' }).replace('\uFEFF', '\\uFEFF')}`,
  ) +
  object('ConfigMap', 'sql', 'data: { users.sql: CREATE USER blog }') +
  object(
    'Secret',
    'login',
    `stringData: { good: ${SECRET}, wrong: ${SECRET}x, echoed: "${SECRET}\\n", typed: "${SECRET}t\\n", shared: "${SECRET}s\\n", kept: ${SECRET} }`,
  );

const mysql = (name: string, key: string, more = '', spec = ''): string =>
  pod(
    name,
    `image: mysql:8.0, ${env(`MYSQL_ROOT_PASSWORD=@${key} MYSQL_DATABASE=wordpress`)}, ${more}`,
    spec,
  ) + object('Service', name, `spec: { selector: { app: ${name} }, ports: [{ port: 3306 }] }`);
const KEPT = mysql('kept', 'kept', at('/var/lib/mysql'), onNode('kept'));
const blog = (settings: string, tag = '6'): string =>
  `image: wordpress:${tag}, ${env(settings.replace(/\b(?=[A-Z]+=)/g, 'WORDPRESS_DB_'))}`;

/** By Pod: its container, the rest of its spec, the end of the place to change, and a part of the sentence. */
const BROKEN: Readonly<Record<string, readonly [string, string, string, string]>> = {
  hidden: [
    `image: app:1, ${at('/app')}`,
    FILES,
    '0.mountPath',
    "the mount at /app hides the image's /app/app.sh",
  ],
  'hidden-code': [
    `image: app:1, command: [node, /app/main.js], ${at('/app')}`,
    volume('emptyDir: {}'),
    '0.mountPath',
    "hides the image's /app/main.js",
  ],
  'hidden-config': [
    `image: nginx, ${at('/etc/nginx')}`,
    FILES,
    '0.mountPath',
    "hides the image's /etc/nginx/nginx.conf",
  ],
  unbuilt: ['image: app:2', '', 'image', 'image set app:2 tag=exists'],
  crlf: [
    `image: busybox, command: [/s/crlf.sh], ${at('/s')}`,
    FILES,
    'files data.crlf.sh.1',
    'carriage return. It comes from Windows',
  ],
  bom: [
    `image: busybox, command: [/s/bom.sh], ${at('/s')}`,
    FILES,
    'files data.bom.sh.1',
    'byte order mark',
  ],
  bash: [
    `image: busybox, command: [/s/bash.sh], ${at('/s')}`,
    FILES,
    'files data.bash.sh.1',
    'needs /bin/bash',
  ],
  mode: [
    `image: busybox, command: [/s/bash.sh], ${at('/s')}`,
    volume('configMap: { name: files }'),
    'volumes.0',
    'defaultMode',
  ],
  pasted: [script('sleep\u00A09'), '', 'command', 'no-break space'],
  joined: ['image: busybox, command: [sleep 9]', '', 'command', 'its own list item'],
  tool: [script('set -e; curl a; sleep 9'), '', 'command', 'executable curl'],
  elsewhere: [
    `${script('cat /etc/site.conf || exit 1')}, ${at('/s')}`,
    FILES,
    '0.mountPath',
    'mounted at /s/site.conf',
  ],
  unrelated: [script('cat /none; echo on; exit 1'), '', 'command', 'restarts).'],
  'read-only': [
    `${script('date > /s/a')}, ${at('/s', 'readOnly: true')}`,
    volume('emptyDir: {}'),
    '0.readOnly',
    'which is read-only',
  ],
  root: [
    'image: nginx, securityContext: { readOnlyRootFilesystem: true }',
    '',
    'readOnlyRootFilesystem',
    '/var/cache/nginx',
  ],
  user: [
    'image: nginx',
    'securityContext: { runAsUser: 1000 }',
    'spec.securityContext.runAsUser',
    'no permission',
  ],
  chown: [`image: nginx:1.27, ${only('')}`, '', 'capabilities', 'nginx needs CHOWN'],
  config: [
    `image: nginx, ${at('/etc/nginx/conf.d')}`,
    FILES,
    'files data.site.conf.2',
    'site.conf:2',
  ],
  flag: [
    'image: hashicorp/http-echo, args: [-text, -a, -liste=:80]',
    '',
    'args',
    'does not accept -liste',
  ],
  'near-miss': [
    `${script('date > /data/a')}, ${at('/datas')}`,
    volume('emptyDir: {}'),
    '0.mountPath',
    'mounted at /datas',
  ],
  daemon: ['image: nginx, command: [nginx]', '', 'command', 'background'],
  done: ['image: busybox', '', 'image', 'its command finishes'],
  hook: [
    "image: nginx, lifecycle: { postStart: { exec: { command: ['false'] } } }",
    '',
    'postStart',
    'hook fails',
  ],
  late: ['image: nginx', 'activeDeadlineSeconds: 5', 'activeDeadlineSeconds', 'ran for longer'],
  variable: [
    `image: postgres:17, ${env('POSTGRES_PASWORD=a')}`,
    '',
    'env.0',
    'POSTGRES_PASSWORD, but has POSTGRES_PASWORD',
  ],
  secret: [`${script('$RUN')}, ${env('RUN=@good')}`, '', 'login data.good', 'executable …'],
  jenkins: [
    `image: jenkins/jenkins:lts, ${at('/var/jenkins_home')}`,
    onNode('a'),
    'volumes.0',
    'chown',
  ],
  moved: [
    `image: prom/prometheus, args: [--storage.tsdb.path=/d/tsdb], ${at('/d')}`,
    onNode('b'),
    'volumes.0',
    'volume at /d.',
  ],
  password: [
    blog('HOST=db USER=root PASSWORD=@wrong'),
    '',
    'login data.wrong',
    "does not match the server's MYSQL_ROOT_PASSWORD",
  ],
  echoed: [
    blog('HOST=db USER=root PASSWORD=@echoed'),
    '',
    'login data.echoed',
    'ends with a newline. echo adds one',
  ],
  nameless: [blog('HOST=db PASSWORD=@good'), '', '0.env', 'WORDPRESS_DB_USER is not set'],
  database: [
    blog('HOST=db USER=root PASSWORD=@good NAME=blog'),
    '',
    'env.3.value',
    'MYSQL_DATABASE',
  ],
  typed: [
    `image: mysql:8.0, ${env('MYSQL_ROOT_PASSWORD=@typed')}`,
    '',
    'login data.typed',
    'MYSQL_ROOT_PASSWORD ends with a newline',
  ],
  client: [
    `image: mysql:8.0, command: [mysql, -hdb, -e, select 1], ${env('MYSQL_PWD=rose')}`,
    '',
    'env.0.value',
    'rejects the password in MYSQL_PWD',
  ],
};

const HEALTHY = [
  mysql('db', 'good'),
  KEPT,
  pod('capable', `image: nginx, ${only('CHOWN, SETUID, SETGID')}`),
  pod('unprivileged', `image: nginxinc/nginx-unprivileged, ${only('')}`),
  pod(
    'root-workers',
    `image: nginx, ${only('')}, command: [sh, -c, 'sed -i "s/^user .*/user root;/" /etc/nginx/nginx.conf; nginx -g "daemon off;"']`,
  ),
  pod('blog', blog('HOST=db USER=root PASSWORD=@good')),
  pod('old-blog', blog('HOST=db PASSWORD=@good NAME=new', '4.8-apache')),
  pod(
    'file-blog',
    `${blog('HOST=db USER=root PASSWORD=a').replace(']', ', { name: WORDPRESS_DB_PASSWORD_FILE, value: /login/good }]')}, ${at('/login')}`,
    volume('secret: { secretName: login, items: [{ key: good, path: good }] }'),
  ),
  pod('own-code', `image: team/shop, ${env('DB_HOST=db DB_USER=shop DB_PASSWORD=a')}`),
  mysql('scripted', 'good', at('/docker-entrypoint-initdb.d'), volume('configMap: { name: sql }')),
  pod('scripted-blog', blog('HOST=scripted USER=blog PASSWORD=a')),
  mysql('shared', 'shared'),
  pod('shared-blog', blog('HOST=shared USER=root PASSWORD=@shared')),
  pod(
    'moved-away',
    `image: jenkins/jenkins:lts, ${env('JENKINS_HOME=/tmp/j')}, ${at('/var/jenkins_home')}`,
    onNode('c'),
  ),
  pod(
    'owned',
    `image: jenkins/jenkins:lts, ${at('/var/jenkins_home')}`,
    `${onNode('d')}, initContainers: [{ name: own, ${script('chown 1000 /d')}, ${at('/d')} }]`,
  ),
  pod('ignoring', script('sleep 999; true'), 'terminationGracePeriodSeconds: 2'),
  pod('slow', script('trap "sleep 99" TERM; sleep 999 & wait'), 'terminationGracePeriodSeconds: 2'),
];

describe('[KU180] the reason of a failure', () => {
  let lab: DiagnosisLab;
  const problemsOf = (name: string) => lab.findings().filter((f) => f.at === `Pod/default/${name}`);
  const sentenceOf = (name: string): string =>
    problemsOf(name)
      .map((f) => plainText(f.says.en))
      .join();

  beforeAll(async () => {
    lab = new DiagnosisLab();
    await lab.type(String.raw`mkdir app; cd app; printf '#!/bin/sh\nsleep 999\n' > app.sh; chmod +x app.sh; touch main.js
printf 'FROM node:22\nCOPY . /app\nENTRYPOINT ["/app/app.sh"]\n' > Dockerfile; docker build -t app:1 .; minikube image load app:1`);
    const broken = Object.entries(BROKEN).map(([name, [container, spec]]) =>
      pod(name, container, spec),
    );
    await lab.apply([CONFIG, ...HEALTHY, ...broken].join(''));
    await lab.run(150, 150);
  });

  it.each(Object.entries(BROKEN))('leads from %s to its field', (name, [, , place, words]) => {
    expect(sentenceOf(name)).toContain(words);
    expect(
      problemsOf(name).map((f) => `${f.object} ${f.field.join('.')}`.slice(-place.length)),
    ).toEqual([place]);
  });

  it('fails nothing that may be correct, and shows no Secret', () => {
    expect(
      lab
        .findings()
        .map((f) => f.at.split('/')[2]!)
        .sort(),
    ).toEqual(Object.keys(BROKEN).sort());
    expect(JSON.stringify(lab.findings())).not.toContain(SECRET);
  });

  it('gives commands that show the symptom', async () => {
    expect(await lab.type(problemsOf('hidden')[0]!.symptom!)).toContain('StartError');
    expect(await lab.type(problemsOf('jenkins')[0]!.symptom!)).toContain(
      'Wrong volume permissions?',
    );
  });

  it('[KU181] fails the request that needs a rejected login', async () => {
    expect(await lab.type('kubectl exec password -- curl -si localhost')).toMatch(
      / 500 .*Error establishing/s,
    );
    expect(await lab.type('kubectl exec blog -- curl -siL localhost')).toContain(' 200 ');
    await lab.type(`kubectl exec shared -- mysql -p${SECRET}s -e 'select 1'`);
    expect(sentenceOf('shared')).toContain('ends with a newline');
  });

  it('says that data keeps its first password', async () => {
    await lab.type(
      `kubectl patch secret login -p '{"stringData":{"kept":"new"}}'; kubectl delete pod kept`,
    );
    await lab.apply(KEPT);
    await lab.run(10, 10);
    expect(sentenceOf('kept')).toContain('keeps the password from its first start');
  });

  it('tells an ignored signal from a slow shutdown', async () => {
    const heard: unknown[] = [];
    lab.driver.run.cluster.sim.trace.onReason = (reason) =>
      reason.is === 'graceOver' && heard.push(reason.ignored);
    await lab.type('kubectl delete pod ignoring; kubectl delete pod slow');
    expect(heard).toEqual([{ signal: 'TERM', isShell: true }, undefined]);
  });

  it('keeps every problem in a state without reasons, as earlier releases saved it', () => {
    const marks = () =>
      lab
        .findings()
        .filter((f) => f.id !== 'login-fails')
        .map((f) => `${f.at} ${f.id}`);
    const before = marks();
    for (const { containerd } of lab.driver.run.cluster.runtimes)
      containerd.processes.state.reasons.clear();
    expect(marks()).toEqual(before);
  });
});
