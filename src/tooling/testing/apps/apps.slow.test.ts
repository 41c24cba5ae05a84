import { beforeAll, beforeEach, expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import { evaluate } from '../../../course/lessons/checks.ts';
import { referenceFiles, setProjectFiles } from '../../../course/lessons/project.ts';
import { LessonWorld } from '../LessonWorld.ts';

const PAGE = '-A Mozilla/5.0 shop.example.com';
const CART = 'shop.example.com/cache/cart';
const DATABASE_ERROR = /^500 <h1>Error establishing a database connection<\/h1>/;

const world = new LessonWorld();

async function change(line: string): Promise<void> {
  expect(await world.run(line)).toMatchObject({ ok: true });
  await world.advance(40);
}

async function curl(words: string): Promise<string> {
  const { output } = await world.run(`curl -s -w '%{http_code}' ${words}`);
  return `${output.slice(-3)} ${output.slice(0, -3)}`.trim();
}

async function check(request: string) {
  const { order } = world;
  const scene = await order({ ask: 'inventory', kinds: [] });
  const { signal } = new AbortController();
  return evaluate({ request }, { order, scene, vars: {}, commandsBefore: 0, signal });
}

const setCartPassword = (password: string) =>
  change(
    `kubectl patch secret cart -p '${JSON.stringify({ stringData: { password } })}' && kubectl rollout restart deploy cart web`,
  );

const problems = async () => (await world.order({ ask: 'problems' })).map(({ id }) => id);

let restore: () => void;

beforeAll(async () => {
  const lessons = BUILT_IN_COURSES.flatMap((course) => course.lessons);
  for (const project of ['shop', 'blog']) {
    const last = lessons.findLast((lesson) => lesson.project === project)!;
    setProjectFiles(world.files, project, referenceFiles(last, last.tasks.length));
  }
  world.boot({ cluster: 'small', seed: 1 });
  await change(
    'minikube addons enable ingress && minikube addons enable metrics-server && kubectl apply -f shop/ -f blog/',
  );
  restore = world.save();
});

beforeEach(() => restore());

it('the shop shows its message on its color, and both stay data', async () => {
  expect(await curl(PAGE)).toMatch(/^200 .*teal.*<h1>Corner Books<.*Pod web-.*v6.14.1/s);
  expect(await problems()).toEqual([]);
  await change(`kubectl set env deploy/web 'PODINFO_UI_MESSAGE=<i>&' 'PODINFO_UI_COLOR=red"><p>'`);
  expect(await curl(PAGE)).toContain(
    '<body style="background: #34577c;">\n<h1>&lt;i&gt;&amp;</h1>',
  );
});

it('a probe on a misspelled path fails', async () => {
  await change('sed s/readyz/redy/ shop/web.yaml | kubectl apply -f -');
  expect((await world.run('kubectl get events')).output).toContain(
    'Readiness probe failed: HTTP probe failed with statuscode: 404',
  );
});

it.each([
  ['tcp://web:$(PASSWORD)@cart:6379', 'rejects the user name'],
  ['tcp://cart:6379', 'has no password'],
  ['tcp://:$(PASSWORD)@cart', 'must have the form'],
  ['tcp://:$(PW)@cart:6379', 'keeps `$(PW)` as text'],
])('the cart stores nothing at %s, which is one problem', async (url, why) => {
  await change(`kubectl set env deploy/web 'PODINFO_CACHE_SERVER=${url}'`);
  expect(await world.order({ ask: 'problems' })).toMatchObject([
    { says: { en: expect.stringContaining(why) } },
  ]);
  expect(await curl(`-d pen ${CART}`)).toMatch(/^200 .*"code": 500/s);
});

it('the cart survives its Pod, and needs the right password', async () => {
  expect(await curl(`-d book ${CART}`)).toBe('202');
  await change('kubectl delete pod -l app=cart --wait=false');
  expect(await curl(`-i ${CART}`)).toMatch(/^200 .*application\/octet-stream.*book$/s);
  await change('kubectl set env deploy/web PODINFO_CACHE_SERVER=tcp://:wrong@cart:6379');
  expect(await curl(`-d pen ${CART}`)).toMatch(/^200 .*"code": 500/s);
  expect(await curl(CART)).toBe('404');
  expect(await problems()).toEqual(['login-fails']);
});

it.each([
  ['열려라참깨', 'has a character that breaks the URL'],
  ['pass^word', 'has a character that breaks the URL'],
  ['100%safe', 'has a character that breaks the URL'],
  ['12/ab cd', 'has a character that breaks the URL'],
  ['100%able', 'rejects the password'],
])(
  'the cart rejects writes with the password %s, and its Pods stay ready',
  async (password, why) => {
    await setCartPassword(password);
    expect(await curl(`-d book ${CART}`)).toMatch(/^200 .*cache set failed/s);
    const found = await world.order({ ask: 'problems' });
    expect(found).toMatchObject([
      { id: 'login-fails', says: { en: expect.stringContaining(why) } },
    ]);
    expect([found[0], ...found[0]!.counterparts!]).toContainEqual(
      expect.objectContaining({ object: 'Secret/default/cart', field: ['data', 'password'] }),
    );
    expect(JSON.stringify(found)).not.toContain(password);
  },
);

it('the cart takes the symbols that a URL allows', async () => {
  await setCartPassword('p@ss:w0rd!$&*+,;=~');
  expect([await curl(`-d book ${CART}`), await problems()]).toEqual(['202', []]);
});

it('a policy that blocks the cart leaves the page working', async () => {
  await change(`kubectl patch netpol cart -p '{"spec":{"ingress":[{"ports":[{"port":1}]}]}}'`);
  expect(await curl(`-d book ${CART}`)).toMatch(/^502/);
  expect(await curl(PAGE)).toMatch(/^200/);
  expect(await problems()).toContain('policy-drops-call');
});

it('the blog shows its installer only with a database', async () => {
  expect(await curl('blog.example.com')).toBe('302');
  expect(await curl('-L blog.example.com')).toMatch(/^200 <h1>Install WordPress/);
  for (const mistake of [
    'set env deploy/blog WORDPRESS_DB_USER=other',
    'rollout undo deploy/blog && kubectl set env deploy/blog WORDPRESS_DB_HOST-',
    'set env deploy/blog WORDPRESS_DB_HOST=db && kubectl delete deploy,svc db --wait=false',
  ]) {
    await change(`kubectl ${mistake}`);
    expect(await curl('blog.example.com')).toMatch(DATABASE_ERROR);
  }
});

it.each([
  ['s/_DB_USER/_DB_USERNAME/', 'from `WORDPRESS_DB_USER`, and ignores `WORDPRESS_DB_USERNAME`'],
  ['s/_DB_PASSWORD/_DB_PASS/', 'from `WORDPRESS_DB_PASSWORD`, and ignores `WORDPRESS_DB_PASS`'],
  [
    's/value: wordpress/value: posts/; s/- name: WORDPRESS_DB_HOST/- { name: WORDPRESS_DB_DATABASE, value: posts }\\n            &/',
    'from `WORDPRESS_DB_NAME`, and ignores `WORDPRESS_DB_DATABASE`',
  ],
  ['s|value: db|value: mysql://db:3306|', 'takes a host, not a URL'],
  ['s/value: db/value: "db "/', 'starts or ends with a space'],
  ['s/_DB_HOST/_DB_HOSTNAME/', 'blog ignores `WORDPRESS_DB_HOSTNAME`'],
  ['s/_DB_USER/_DB_USER_FILE/', 'must be the path of a mounted file'],
  ['/WORDPRESS_DB_USER/,+1s/blog/root/', 'rejects the password in `WORDPRESS_DB_PASSWORD`'],
  ['s/value: db/value: db.defualt/', 'no Service `db` in defualt'],
])('the blog fails after %s, which is a problem before any request', async (edit, why) => {
  await change(
    `sed '${edit}' blog/db.yaml | kubectl apply -f - && sed '${edit}' blog/blog.yaml | kubectl apply -f -`,
  );
  expect(await world.order({ ask: 'problems' })).toMatchObject([
    { says: { en: expect.stringContaining(why) } },
  ]);
  expect(await curl('blog.example.com')).toMatch(DATABASE_ERROR);
});

it('the blog takes its port only from the host', async () => {
  await change(`kubectl patch service db --type=merge -p '{"spec":{"ports":[{"port":3307,"targetPort":3306}]}}' &&
    kubectl set env deploy/blog WORDPRESS_DB_PORT=3307`);
  expect(await curl('blog.example.com')).not.toBe('302');
  expect(await problems()).toHaveLength(1);
  await change('kubectl set env deploy/blog WORDPRESS_DB_HOST=db:3307');
  expect(await curl('blog.example.com')).toBe('302');
});

it('the blog logs in to the host in `WORDPRESS_DB_HOST_FILE`', async () => {
  const pod = `{"volumes":[{"name":"v","configMap":{"name":"db"}}],"containers":[{"name":"wordpress","volumeMounts":[{"name":"v","mountPath":"/db"}]}]}`;
  await change(`kubectl create configmap db --from-literal=host=db &&
    kubectl patch deploy blog -p '{"spec":{"template":{"spec":${pod}}}}' &&
    kubectl set env deploy/blog WORDPRESS_DB_HOST- WORDPRESS_DB_HOST_FILE=/db/host`);
  expect(await curl('blog.example.com')).toBe('302');
  await change('kubectl set env deploy/blog WORDPRESS_DB_USER=other');
  expect(await curl('blog.example.com')).toMatch(DATABASE_ERROR);
});

it("a check reaches an object's port as a port-forward does", async () => {
  const { output: pod } = await world.run('kubectl get pods -l app=web -o name | head -1');
  for (const address of ['deployment/web:9898', 'service/web:80/api/info', `${pod}:9898`])
    expect(await check(address)).toEqual({
      passed: true,
      value: expect.stringContaining('Corner Books'),
    });
  expect((await check('deployment/web:80')).finding).toEqual({ code: 'refused' });
  expect((await check('service/web:80/redy')).finding?.values).toEqual({ status: '404' });
  expect((await check('service/web:9898')).value).toContain('does not have a service port 9898');
  expect((await check('deployment/shop:9898')).value).toContain('not found');
  await change('kubectl scale deploy/web --replicas=0');
  expect((await check('deployment/web:9898')).passed).toBe(false);
});
