import { beforeAll, beforeEach, expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import { referenceFiles, setProjectFiles } from '../../../course/lessons/project.ts';
import { LessonWorld } from '../LessonWorld.ts';
import { sweep } from '../sweep.ts';

const CART = 'shop.example.com/cache/cart';
const BLOG = 'blog.example.com';
const INSTALLER = `${BLOG}/wp-admin/install.php`;
const EDITOR = `${BLOG}/wp-admin/post-new.php`;

const world = new LessonWorld();

async function change(line: string): Promise<void> {
  const { ok, output } = await world.run(line);
  expect(ok, output).toBe(true);
  await world.advance(30);
}

const curl = async (words: string) => (await world.run(`curl -sL ${words}`)).output;

let restore: () => void;

beforeAll(async () => {
  const lessons = BUILT_IN_COURSES.flatMap((course) => course.lessons);
  // Neither has a volume yet.
  for (const id of ['write-ingress', 'write-blog']) {
    const lesson = lessons.find((each) => each.id === id)!;
    setProjectFiles(world.files, lesson.project!, referenceFiles(lesson, lesson.tasks.length));
  }
  world.boot({ cluster: 'small', seed: 1 });
  await change('minikube addons enable ingress && kubectl apply -f shop/ -f blog/');
  restore = world.save();
});

beforeEach(() => restore());

async function fill(): Promise<void> {
  await curl(`-d book ${CART}`);
  await curl(`-d weblog_title=Diary ${INSTALLER}`);
  await curl(`-d 'post_title=Opening+day&content=We+are+open.' ${EDITOR}`);
}

async function kept(): Promise<readonly [cart: boolean, post: boolean]> {
  const page = await curl(BLOG);
  expect(page).toMatch(/^<h1>(?:Diary|Install WordPress)</);
  return [(await curl(CART)) === 'book', page.includes('Opening day')];
}

const claim = (name: string) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });

const CLAIMS = `echo '${claim('cart')}' | kubectl apply -f - && echo '${claim('db')}' | kubectl apply -f -`;

function mount(name: string, container: string, mountPath: string, isClaim: boolean): string {
  const source = isClaim ? { persistentVolumeClaim: { claimName: name } } : { emptyDir: {} };
  const spec = {
    volumes: [{ name: 'data', ...source }],
    containers: [{ name: container, volumeMounts: [{ name: 'data', mountPath }] }],
  };
  const strategy = { type: 'Recreate', rollingUpdate: null };
  return `kubectl patch deploy ${name} -p '${JSON.stringify({ spec: { strategy, template: { spec } } })}'`;
}

const mountBoth = (isClaim: boolean, [cart, db] = ['/data', '/var/lib/mysql']): string =>
  `${mount('cart', 'redis', cart, isClaim)} && ${mount('db', 'mariadb', db, isClaim)}`;

const VOLUMES = {
  'no volume': 'true',
  'an emptyDir': mountBoth(false),
  'a claim': `${CLAIMS} && ${mountBoth(true)}`,
  'a claim at another path': `${CLAIMS} && ${mountBoth(true, ['/cart', '/var/lib/data'])}`,
};

/** Each event ends more than the one before it. */
const EVENTS = {
  'new Pods in front': 'kubectl rollout restart deploy web blog',
  'a restart of the container': `for name in cart db; do kubectl exec deploy/$name -- sh -c 'kill 1'; done; true`,
  'a new Pod': `kubectl delete pod -l 'app in (cart, db)' --wait=false`,
  'a new claim': `kubectl scale deploy cart db --replicas=0 && kubectl delete pvc --all --wait=false && sleep 10 && ${CLAIMS} && kubectl scale deploy cart db --replicas=1`,
};

const CASES: readonly (readonly [keyof typeof VOLUMES, keyof typeof EVENTS])[] = [
  ['no volume', 'a restart of the container'],
  ['an emptyDir', 'a new Pod'],
  ['a claim', 'a new claim'],
  ['a claim at another path', 'a restart of the container'],
];

it.each(sweep(CASES, CASES.slice(0, 3)))(
  'with %s, the cart and the post last until %s',
  async (volume, end) => {
    await change(VOLUMES[volume]);
    await fill();
    for (const [event, line] of Object.entries(EVENTS)) {
      await change(line);
      expect(await kept(), event).toEqual([event !== end, event !== end]);
      if (event === end) return;
    }
  },
);

it('the blog is installed once, and shows what was posted as text', async () => {
  expect(await curl(`-d post_title=Early ${EDITOR}`)).toContain('name="weblog_title"');
  await fill();
  await curl(`-d weblog_title=Other ${INSTALLER}`);
  await curl(`-d 'post_title=+' ${EDITOR}`);
  const home = await curl(`--data-urlencode 'post_title=<a href="/x">첫 글</a>' ${EDITOR}`);
  expect(home).toMatch(/^<h1>Diary<.*&lt;a href=&#34;\/x&#34;&gt;첫 글.*Opening day.*simplified/s);
  expect(home.match(/<h2>/g)).toHaveLength(2);
  expect(await curl(`${BLOG}/?p=1`)).toMatch(/^<h1>Opening day<.*We are open\./s);
  expect(await curl(`-i ${BLOG}/?p=3`)).toMatch(/^HTTP\/1.1 404/);
  expect(await curl(`-H 'Accept-Language: ko' ${BLOG}`)).toContain('글쓰기');
  // Teachers' copies of the blog's lesson look for this heading.
  expect(await curl(INSTALLER)).toMatch(/^<h1>Install WordPress<.*already installed/s);
});

it('another prefix for the tables is another blog, and a damaged file is none', async () => {
  await fill();
  await change('kubectl set env deploy/blog WORDPRESS_TABLE_PREFIX=two_');
  expect(await kept()).toEqual([true, false]);
  await change('kubectl set env deploy/blog WORDPRESS_TABLE_PREFIX-');
  expect(await kept()).toEqual([true, true]);
  await change(
    `kubectl exec deploy/db -- sh -c 'echo {\\"title\\":\\"\\",\\"posts\\":[null]} > /var/lib/mysql/wordpress/wp_blog.json'`,
  );
  expect(await kept()).toEqual([true, false]);
});

it('without a database, WordPress asks for one on a simplified page in either language', async () => {
  await change(
    'kubectl set env deploy/blog WORDPRESS_DB_HOST- WORDPRESS_DB_USER- WORDPRESS_DB_PASSWORD-',
  );
  expect(await curl(BLOG)).toMatch(/^<h1>WordPress needs a database<.*<footer>A simplified/s);
  expect(await curl(`-H 'Accept-Language: ko' ${BLOG}`)).toMatch(/필요합니다<.*간소화된/s);
});

it.each(['db', 'db.default.svc.cluster.local:3306'])(
  'the blog logs in and takes a post with the host %s in a file',
  async (host) => {
    await change(
      [
        `kubectl create configmap host --from-literal=host=${host}`,
        `kubectl patch deploy blog -p '{"spec":{"template":{"spec":{"volumes":[{"name":"host","configMap":{"name":"host"}}],"containers":[{"name":"wordpress","volumeMounts":[{"name":"host","mountPath":"/etc/db"}]}]}}}}'`,
        'kubectl set env deploy/blog WORDPRESS_DB_HOST- WORDPRESS_DB_HOST_FILE=/etc/db/host',
      ].join(' && '),
    );
    await fill();
    expect(await kept()).toEqual([true, true]);
    await change('kubectl set env deploy/blog WORDPRESS_DB_USER=other');
    expect(await curl(BLOG)).toContain('rejects the login');
  },
);

it("the diagram counts none of the blog's calls to its database as failed", async () => {
  await world.order({ ask: 'load' });
  await fill();
  await world.advance(5);
  const { legs } = await world.order({ ask: 'load' });
  expect(legs.filter(({ via }) => via === 'Service/default/db')).toMatchObject([{ failed: 0 }]);
});
