import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { createShell } from '../../../clients/library/createShell.ts';
import KOREAN from '../../panels/terminal/shellHints.ko.json';
import { translateOutcome } from './translateOutcome.ts';

const BITNAMI = 'oci://docker.io/bitnamicharts';

const shell = createShell(bootDriver({ controlPlanes: 1, nodes: 1 }));
const ignore = (): void => undefined;

beforeAll(() =>
  i18next.init({
    lng: 'ko',
    keySeparator: false,
    interpolation: { escapeValue: false },
    resources: { ko: { shellHints: KOREAN } },
  }),
);

it.each([
  `helm install a ${BITNAMI}/redis`,
  `helm install a ${BITNAMI}/metrics-server`,
  `helm install a ${BITNAMI}/nginx --version 15.0.0`,
  `helm template ${BITNAMI}/nginx --set replicas=2`,
  'helm repo add shop https://charts.example.com',
  'helm search hub nginx',
  'brew install helm',
])('translates all advice of %s, and no other output', async (line) => {
  let output = 'STATUS: deployed\n';
  const err = (text: string): void => void (output += text);
  await shell.run(line, { out: ignore, err, clear: ignore }, new AbortController().signal);
  const translated = await translateOutcome({ ok: true, output });
  expect(translated.output).toMatch(/^STATUS: deployed\n(?:.*[가-힣].*\n)+$/);
  expect(translated.output).not.toContain('Did you mean');
});
