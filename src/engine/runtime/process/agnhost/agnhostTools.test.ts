import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../../tooling/testing/PodLab.ts';

const IMAGE = 'image: registry.k8s.io/e2e-test-images/agnhost:2.63.0';
const ENDED = '.status.containerStatuses[0].state.terminated';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
  await lab.start(
    'host',
    `{ ${IMAGE}, volumeMounts: [{ name: v, mountPath: /v }] }`,
    'restartPolicy: Never, volumes: [{ name: v, emptyDir: { medium: Memory } }]',
  );
});

const agnhost = (args: string): Promise<string> =>
  lab.sh('host', `/agnhost ${args} 2>&1; echo exit $?`);

describe('agnhost', () => {
  it.each([
    [
      'mounttest --file_perm=/v/f --new_file_0666 /v/f --fs_type=/v',
      'mount type of "/v": tmpfs\ncontent of file "/v/f": mount-tester new file\n\nperms of file "/v/f": -rw-rw-rw-\nexit 0',
    ],
    [
      'mounttest --file_mode=/tmp --fs_type=/etc',
      'mount type of "/etc": 2035054128\nmode of file "/tmp": dtrwxrwxrwx\nexit 0',
    ],
    [
      'mounttest --file_content=/no --file_owner=/v',
      'owner UID of "/v": 0\nowner GID of "/v": 0\nerror reading file content for "/no": open /no: no such file or directory\nexit 1',
    ],
    [
      'mounttest --file_content_in_loop=/no --retry_time=3',
      `${'Error reading file /no: open /no: no such file or directory, retrying\n'.repeat(2)}exit 1`,
    ],
    [
      'mounttest --new_file_0644=/v/g --file_content_in_loop=/v/g',
      `${'content of file "/v/g": mount-tester new file\n\n'.repeat(2)}exit 0`,
    ],
    ['mounttest --file=/v', 'Error: unknown flag: --file\nexit 1'],
    ['mounttest /v', 'Error: accepts at most 0 arg(s), received 1\nexit 1'],
    [
      'logs-generator -t x',
      'Error: invalid argument "x" for "-t, --log-lines-total" flag: strconv.ParseInt: parsing "x": invalid syntax\nexit 1',
    ],
    ['mounttest --help', 'agnhost: not modelled: option --help\nexit 127'],
    ['dns-suffix', 'default.svc.cluster.local,svc.cluster.local,cluster.local\nexit 0'],
    ['dns-server-list', '10.96.0.10\nexit 0'],
    ['etc-hosts', expect.stringMatching(/^# Kubernetes-managed.*\thost\n\nexit 0$/s)],
    [
      'logs-generator -t 2 -d 1s',
      expect.stringMatching(/^I.*\] 0 [A-Z]+ \/api\S+ \d{3}\nI.*\] 1 .*\nexit 0$/),
    ],
  ])('%s', async (args, output) => {
    expect(await agnhost(args)).toEqual(output);
  });

  it('shows the name by which it was called', async () => {
    await lab.start('second', `{ ${IMAGE}, command: [/agnhost-2, entrypoint-tester, a] }`);
    expect(await lab.kubectl('logs second')).toBe('[/agnhost-2 entrypoint-tester a]');
  });

  it('counts the writers of nettest', async () => {
    await lab.start('net', `{ ${IMAGE}, args: [nettest] }`);
    const written = await lab.get('net', ':8080/write', `-d '{"Source": "me"}'`);
    expect(written).toBe('200 {"Hostname":"net"}');
    expect(await lab.get('net', ':8080/read')).toContain('"Received": {\n\t\t"me": 1\n\t}');
    expect(await lab.events('net')).toContain('not modelled: agnhost nettest: contacting');
  });

  it('names the signal that ends pause', async () => {
    await lab.sh('host', 'kill 1');
    await lab.cluster.advance('5s');
    expect(await lab.field('host', `${ENDED}.exitCode}{${ENDED}.message`)).toBe(
      '2exiting because of signal "terminated"',
    );
  });
});

it.each([
  [true, 0],
  [false, 1000],
])('with allowPrivilegeEscalation %s a setuid program runs as %i', async (allowed, uid) => {
  const context = `{ runAsUser: 1000, allowPrivilegeEscalation: ${allowed} }`;
  const image = 'registry.k8s.io/e2e-test-images/nonewprivs:1.4';
  await lab.start(`as-${uid}`, `{ image: ${image}, securityContext: ${context} }`);
  expect(await lab.kubectl(`logs as-${uid}`)).toBe(`Effective uid: ${uid}`);
});

it.each([
  ['Merge', '1000 50000 7'],
  ['Strict', '1000 7'],
])("with the policy %s the image's groups give a user %s", async (policy, groups) => {
  const context = `{ runAsUser: 1000, supplementalGroups: [7], supplementalGroupsPolicy: ${policy} }`;
  await lab.start(policy.toLowerCase(), `{ ${IMAGE} }`, `securityContext: ${context}`);
  expect(await lab.sh(policy.toLowerCase(), 'id -G')).toBe(groups);
});
