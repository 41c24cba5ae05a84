import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../../tooling/testing/PodLab.ts';

const [FOUND, MISSING, REFUSED] = ['$WEB/', '$WEB/none', '$WEB:81'];

describe("GNU's wget with several addresses", () => {
  let lab: PodLab;
  beforeAll(async () => {
    lab = await PodLab.create();
    await lab.start('web', '{ image: nginx }');
    await lab.start('box', '{ image: buildpack-deps, args: [sleep, 1d] }');
    await lab.cluster.advance('60s');
  });

  it.each([
    [[FOUND, FOUND], '0'],
    [[MISSING, FOUND], '8'],
    [[FOUND, REFUSED], '4'],
    [[MISSING, REFUSED], '4'],
    [[REFUSED, MISSING], '4'],
  ])('ends with the lowest code of its failures: %j', async (urls, code) => {
    const web = await lab.field('web', '.status.podIP');
    const script = `WEB=${web}; wget -qO /dev/null ${urls.join(' ')}; echo $?`;
    expect(await lab.sh('box', script)).toBe(code);
  });
});
