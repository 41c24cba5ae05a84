import { beforeEach, expect, it } from 'vitest';
import { ImageLab } from '../../../tooling/testing/ImageLab.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { applicationOf } from '../application/applicationOf.ts';

const lab = new ImageLab();

beforeEach(() => lab.restore());

it.each([
  ['FROM nginx\nRUN touch /a', false],
  ['FROM ubuntu\nRUN apt-get install -y nginx\nCMD nginx -g "daemon off;"', false],
  ['FROM python\nCMD python -m http.server', false],
  ['FROM node\nRUN touch a.js\nCMD node a.js', true],
  ['FROM golang\nRUN touch go.mod a.go; go build -o /bin/web\nCMD ["web"]', true],
])('tells on the card whether %j runs as a stand-in', async (Dockerfile, isPlayed) => {
  await lab.run(`echo '${Dockerfile}' | docker build --push -t team/a:1 -`);
  await lab.deploy('team/a:1');
  const { namespaces } = applicationOf(ClusterIndex.of(sourceOf(lab.driver.run.cluster)), []);
  const [card] = namespaces.find(({ name }) => name === 'default')!.workloads;
  expect([card!.ready, card!.isPlayed ?? false]).toEqual([1, isPlayed]);
});

it('gives a pinned name the description of its tag, unless it has its own', async () => {
  const pinned = `team/a:1@${await lab.publish('team/a:1', 'one')}`;
  const logAfter = (line: string) => lab.run(`${line}; sleep 8; kubectl logs deploy/hello`);
  await lab.run('image set team/a:1 listen=81 tag=missing');
  await lab.deploy(pinned);
  expect(await logAfter('true')).toContain('port 81');
  expect(await logAfter('image set team/a:1 listen=82')).toContain('port 82');
  expect(await logAfter(`image set ${pinned} listen=83`)).toContain('port 83');
  expect(await logAfter('image set team/a:1 listen=84')).toContain('port 83');
  expect(await logAfter(`image unset ${pinned}`)).toMatch(/of its tag[^]*port 84/);
  expect(await lab.run(`docker pull team/a:1@sha256:${'0'.repeat(64)}`)).toContain('not found');
});

it('pulls no unbuilt or removed tag of a repository with built images', async () => {
  const terminal = new TerminalLab();
  await terminal.run(`printf 'FROM nginx\\nENV A=1' | docker build -t team/b:1 -t team/b:3 -
    docker rmi team/b:3; for n in 1 2 3; do kubectl run b$n --image=team/b:$n; done; sleep 20`);
  expect(await terminal.run('kubectl get pods -o jsonpath={..phase}')).toBe(
    'Pending Pending Pending',
  );
});
