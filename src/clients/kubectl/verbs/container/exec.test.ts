import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../../tooling/testing/PodLab.ts';

describe('kubectl exec', () => {
  let lab: PodLab;
  beforeAll(async () => void (lab = await PodLab.create()));

  const exec = (flags: string) =>
    lab.cluster.kubectl(`exec ${flags} client -- sh -c 'echo a; echo b >&2'`);

  it.each(['', '-i', '-t'])(
    '[KC14] with "%s" has no TTY: the streams stay apart',
    async (flags) => {
      expect(await exec(flags)).toMatchObject({ stdout: 'a\n', stderr: 'b\n' });
    },
  );

  it('[KC14] with -it has a TTY, which joins the streams', async () => {
    expect(await exec('-it')).toMatchObject({ stdout: 'a\nb\n', stderr: '' });
  });
});
