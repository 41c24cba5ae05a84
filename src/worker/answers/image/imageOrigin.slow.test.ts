import { beforeEach, describe, expect, it } from 'vitest';
import { ImageLab } from '../../../tooling/testing/ImageLab.ts';
import { MemorySource } from '../../../tooling/testing/MemorySource.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { Run } from '../../run/Run.ts';
import { QUESTIONS } from '../../questions.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { plainProblem } from '../diagnosis/wording.ts';
import { imageOrigin } from './imageOrigin.ts';

const lab = new ImageLab();
const HELLO = 'team/hello:v1';
const PRIVATE = 'team/private:v1';

const pods = () => lab.origin().nodes.flatMap((node) => node.pods);
const digests = () => pods().map(({ digest }) => digest);
const decisions = (origin = lab.origin()) =>
  origin.nodes.flatMap(({ decision: d }) => (d ? `${d.did} ${d.cause ?? ''}`.trim() : [])).sort();
const said = () =>
  lab
    .problems()
    .map((problem) => plainProblem(problem).sentence)
    .join();
const remedy = () => lab.problems()[0]!.remedy;
const press = () => lab.run((remedy() as { line: string }).line);
const secret = (words: string) =>
  `kubectl create secret docker-registry ${words} --docker-username=a --docker-password=b`;

beforeEach(() => lab.restore());

describe('a push', () => {
  it('prints a digest that follows the content, and says that nothing was sent', async () => {
    const digest = await lab.build(HELLO, 'one');
    const output = await lab.run(`docker push ${HELLO}`);
    expect(output).toContain(`v1: digest: ${digest}\nnote: docker.io is simulated. Nothing left`);
    expect(await lab.run(`docker inspect -f '{{index .RepoDigests 0}}' ${HELLO}`)).toBe(
      `team/hello@${digest}`,
    );
    expect(await lab.run('docker images --digests team/hello')).toContain(digest);
    await lab.run(`docker rmi ${HELLO}; sleep 5`);
    expect(await lab.build(HELLO, 'two')).not.toBe(digest);
    expect(await lab.build(HELLO, 'one')).toBe(digest);
  });

  it.each([
    ['hello:v1', /denied: .*\n.*docker tag hello:v1 me\/hello:v1/],
    [PRIVATE, /unauthorized.*\n.*docker login docker.io/],
    ['registry.example.com/hello', /unauthorized/],
    ['localhost:5001/hello', /connection refused\n.*-p 5001:5000/],
  ])('of %s is rejected with a hint', async (name, error) => {
    expect(await lab.run(`docker push ${name}`)).toContain('does not exist locally');
    await lab.build(name, 'one');
    expect(await lab.run(`docker push ${name}`)).toMatch(error);
  });

  it.each(['team/hello', 'localhost:5000/hello'])('to %s keeps the old digest', async (name) => {
    await lab.run('docker run -d -p 5000:5000 registry:3');
    const old = await lab.publish(name, 'one');
    await lab.publish(name, 'two');
    await lab.run('docker image prune -af');
    lab.restore(QUESTIONS.snapshot(lab.driver.run));
    await lab.deploy(`${name}@${old}`);
    expect(digests()).toEqual([old]);
    expect(await lab.run('kubectl exec deploy/hello -- curl -s localhost')).toBe('one');
    expect(await lab.run(`docker pull ${name}@${old}; docker images`)).toMatch(/hello +<none>/);
    for (const unknown of [`@sha256:${'0'.repeat(64)}`, ':v2'])
      expect(await lab.run(`docker pull ${name}${unknown}`)).toMatch(/not found$/);
  });

  it('can end a build, which can be repeated from another directory with edited files', async () => {
    await lab.build(HELLO, 'one');
    await lab.run(
      `mv app 'my app'; cd 'my app'; mv Dockerfile other; docker build -f other --push -t ${HELLO} .`,
    );
    await lab.deploy(HELLO);
    expect(decisions()).toEqual(['pulled']);
    await lab.run(`echo two > index.html; cd /; ${lab.origin().computer!.commands.build}`);
    expect(await lab.run(`docker run ${HELLO} cat /usr/share/nginx/html/index.html`)).toBe('two');
  });

  it('leaves a published tag of the repository that a node has pulled', async () => {
    await lab.deploy(HELLO);
    await lab.build('team/hello:v2', 'two');
    await lab.run('docker push --all-tags team/hello');
    await lab.deploy(HELLO, { replicas: 3 });
    expect(decisions()).toEqual(['pulled', 'pulled', 'pulled']);
    expect(lab.origin()).toMatchObject({
      computer: undefined,
      registry: { otherTags: [{ tag: 'v2' }] },
    });
  });
});

describe('one tag with two images', () => {
  it('arises on a node without a copy, survives a restart, and ends with a pinned digest', async () => {
    const old = await lab.publish(HELLO, 'one');
    await lab.deploy(HELLO, { replicas: 2 });
    const { build, push } = lab.origin().computer!.commands;
    await lab.run(`${build} && ${push}; sleep 5`);
    const { digest, earlier } = lab.origin().registry;
    expect([earlier, digests(), said()]).toEqual([[old], [old, old], '']);
    await lab.deploy(HELLO, { replicas: 3 });
    const sentence = `One tag, two images: 2 of 3 Pods still run an older ${HELLO}.`;
    expect([said(), lab.origin().digests]).toEqual([sentence, [digest, old]]);

    const api = new MemorySource(sourceOf(lab.driver.run.cluster));
    const real = imageOrigin(api, { key: pods()[0]!.key })!;
    expect(real).toMatchObject({
      isReal: true,
      computer: undefined,
      registry: { state: 'unknown' },
    });
    expect([real.digests, decisions(real)]).toEqual([[digest, old], decisions()]);

    await lab.run('kubectl rollout restart deploy hello; sleep 12');
    expect([said(), decisions()]).toEqual([sentence, ['cached', 'cached', 'cached']]);
    expect(remedy()).toMatchObject({ edits: [{ value: `${HELLO}@${digest}` }] });
    await lab.deploy(`${HELLO}@${digest}`, { replicas: 3 });
    expect([said(), digests()]).toEqual(['', [digest, digest, digest]]);
    expect(decisions()).toEqual(['cached', 'pulled', 'pulled']);
  });

  it('is fixed by a restart if the images were loaded', async () => {
    for (const replicas of [1, 2]) {
      await lab.build(HELLO, `page-${replicas}`);
      await lab.run(`kind load docker-image ${HELLO}`);
      await lab.deploy(HELLO, { replicas });
    }
    expect(remedy().do).toBe('restart');
  });

  it('does not arise from loading a published image', async () => {
    await lab.run('kind load docker-image nginx:1.27 --nodes worker-1');
    await lab.deploy('nginx:1.27', { replicas: 3 });
    expect([decisions(), said()]).toEqual([['cached', 'pulled', 'pulled'], '']);
    expect(lab.origin().digests).toHaveLength(1);
  });
});

describe('an image that was not pushed', () => {
  it('fails until the next try after its push', async () => {
    const digest = await lab.build(HELLO, 'one');
    await lab.deploy(HELLO);
    await lab.run('sleep 60');
    expect(decisions()).toEqual(['failed missing']);
    expect(said()).toContain('on your computer, but not in the registry');
    await press();
    expect(said()).toContain('available now');
    await lab.driver.sleep(pods()[0]!.retryAt! - lab.origin().now);
    expect(decisions()).toEqual(['failed missing']);
    await lab.run('sleep 25');
    expect([decisions(), digests(), said()]).toEqual([['pulled'], [digest], '']);
  });

  it('fails under the default policy of latest even when it is loaded', async () => {
    await lab.build('hello', 'one');
    await lab.deploy('hello');
    await press();
    await lab.run('docker rmi hello; sleep 30');
    expect(lab.origin()).toMatchObject({ tag: 'latest', policy: 'Always', isDefaultPolicy: true });
    expect(decisions()).toEqual(['failed missing']);
    expect(remedy()).toMatchObject({ edits: [{ value: 'IfNotPresent' }] });
    await lab.deploy('hello', { policy: 'Always' });
    expect(lab.origin().isDefaultPolicy).toBe(false);
  });

  it('needs a load under the policy Never', async () => {
    const digest = await lab.build(HELLO, 'one');
    await lab.deploy(HELLO, { policy: 'Never' });
    expect([decisions(), pods()[0]!.status]).toEqual([['never missing'], 'ErrImageNeverPull']);
    await press();
    await lab.run('sleep 20');
    expect([decisions(), lab.origin().nodes[0]!.cache]).toEqual([
      ['cached'],
      { digest, isLoaded: true },
    ]);
  });

  it.each([
    [HELLO, 'team/hello', 'failed missing'],
    [PRIVATE, PRIVATE, 'failed missing'],
    ['localhost:5000/hello', 'localhost:5000/hello', 'failed unreachable'],
  ])('%s gets no stand-in as %s', async (built, asked, decision) => {
    await lab.build(built, 'one');
    await lab.deploy(asked);
    expect(decisions()).toEqual([decision]);
  });
});

describe('a private image', () => {
  beforeEach(async () => {
    await lab.run('docker login -u me -p word');
    await lab.publish(PRIVATE, 'one');
  });

  it.each([
    ['missing', '', 'does not exist'],
    ['misnamed', secret('keys'), 'does not exist'],
    ['otherNamespace', secret('key -n kube-public'), 'another namespace, kube-public'],
    ['otherRegistry', secret('key --docker-server=ghcr.io'), 'no credentials for docker.io'],
    ['wrongType', 'kubectl create secret generic key', 'not a docker-registry Secret'],
  ])('explains the Secret: %s', async (state, line, words) => {
    await lab.run(line);
    await lab.deploy(PRIVATE, { secret: 'key' });
    expect([lab.origin().secret!.state, decisions()]).toEqual([state, ['failed secret']]);
    expect(said()).toContain(words);
    const { name, create } = lab.origin().workingSecret!;
    await lab.run(create);
    await lab.deploy(PRIVATE, { secret: name });
    await lab.run('sleep 30');
    expect([lab.origin().secret, decisions()]).toEqual([{ state: 'valid', name }, ['pulled']]);
  });

  it('needs a Secret from later Pods too, by tag and by digest', async () => {
    await lab.run(secret('key'));
    await lab.deploy(PRIVATE, { replicas: 3, secret: 'key' });
    const [digest] = digests();
    await lab.deploy(PRIVATE);
    expect([decisions(), lab.origin().secret]).toEqual([
      ['failed secret'],
      { state: 'none', usable: 'key' },
    ]);
    expect(remedy()).toMatchObject({ edits: [{ value: [{ name: 'key' }] }] });
    await lab.deploy(`${PRIVATE}@${digest}`, { policy: 'Never' });
    expect(decisions()).toEqual(['never secret']);
  });
});

it('keeps cached copies running when the tag is removed', async () => {
  await lab.publish(HELLO, 'one');
  await lab.deploy(HELLO, { replicas: 2 });
  await lab.run(`image set ${HELLO} tag=missing`);
  await lab.deploy(HELLO, { replicas: 6 });
  expect(lab.origin().registry.state).toBe('removed');
  expect(decisions()).toEqual(['cached', 'cached', 'failed missing']);
});

it('follows any container of any workload, and changes nothing', async () => {
  await lab.run(
    `kubectl create cronjob nightly --image=busybox --schedule=@daily; kubectl run a --image=nginx; sleep 9; kubectl debug a -c tools --image=ngnix; kubectl run b --image=nginx; kubectl set image pod/b b=Wrong; sleep 25`,
  );
  const before = QUESTIONS.hash(lab.driver.run);
  expect(lab.origin('Pod/default/a')).toMatchObject({
    container: 'tools',
    fields: undefined,
  });
  expect(lab.origin('Pod/default/b').isValidName).toBe(false);
  expect(decisions(lab.origin('Pod/default/a', 'a'))).toEqual(['pulled']);
  expect(lab.origin('CronJob/default/nightly').fields!.spec).toContain('jobTemplate');
  for (const key of ['DaemonSet/kube-system/kube-proxy', 'Pod/kube-system/etcd-cp-1'])
    expect(lab.origin(key).digests).toHaveLength(1);
  expect(lab.origin('Pod/kube-system/etcd-cp-1').fields).toBeUndefined();
  for (const key of ['Service/default/kubernetes', 'Node/cp-1', 'Pod/default/gone', ''])
    expect(lab.origin(key)).toBeUndefined();
  expect(QUESTIONS.hash(lab.driver.run)).toBe(before);
});

describe('the images of 1.1.0', () => {
  const PUSHED = 'sha256:0ccd13e0288689c40ed3596794dbee35c4d67e8f9e6ed2e35bf62438b8bb41ce';

  beforeEach(() => lab.restore(releasedSample('1.1.0-images.snapshot.gz')));

  it('can be pulled and archived, and their running Pods equal new ones', async () => {
    await lab.run('kubectl scale deploy --all --replicas=3; sleep 12');
    expect([digests(), said()]).toEqual([[PUSHED, PUSHED, PUSHED], '']);
    expect(lab.origin('Deployment/default/loaded').nodes[0]!.cache!.isLoaded).toBe(true);
    expect(await lab.run('docker save team/loaded:v1 | docker load')).toContain('Loaded image');
    const { build, push } = lab.origin().computer!.commands;
    await lab.run(`${build} && ${push}`);
    expect(lab.origin().registry.digest).not.toBe(PUSHED);
    expect(await lab.run(`docker pull localhost:5000/hello@${PUSHED}`)).not.toContain('Error');
  });

  it('are built again by a replay, with the digests that follow from their content', () => {
    const { commands, cluster } = lab.driver.run;
    const until = { at: cluster.sim.now, seq: Infinity, step: Infinity, commands: Infinity };
    const run = new Run(cluster.config);
    run.repeat(commands, until, true);
    run.goTo(until, () => false);
    run.finishRepeat();
    lab.driver.replace(run);
    expect(digests()).toEqual([`sha256:${run.translation.names[PUSHED.slice(7)]}`]);
    expect(digests()).not.toContain(PUSHED);
    expect(lab.origin('Deployment/default/loaded').nodes[0]!.cache!.isLoaded).toBe(true);
  });
});
