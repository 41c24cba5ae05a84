import { expect, it } from 'vitest';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { button, bySelector, only } from '../../../tooling/testing/page/queries.ts';
import { task } from '../../../tooling/testing/page/task.ts';
import {
  enterCommand,
  expectOutput,
  PLAIN_TERMINAL,
} from '../../../tooling/testing/page/terminal.ts';

const EXAMPLES = 'https://k8s.io/examples';
const CONSENT = 'kubarium.downloads';

const LESSON = `id: own
title: Own
start:
  cluster: small
  steps: [run: kubectl apply -f ${EXAMPLES}/start.yaml]
tasks:
  - id: first
    text: Delete the ConfigMap.
    check: [get: configmap/other]
    solution: [run: kubectl create configmap other]
`;

const FILES: Readonly<Record<string, string>> = {
  course: 'id: w\ntitle: W\nlessons: [own.yaml]',
  own: LESSON,
};

async function answer(file: string, choice: string): Promise<void> {
  const dialog = bySelector('[role=dialog]');
  await expectOne(dialog).toHaveTextContent(file);
  expect(only(dialog)).toHaveTextContent('mirror.invalid');
  await click(button(new RegExp(`^${choice}$`), dialog));
}

it('a link, a course, its lesson and a block ask for each new address', async () => {
  const requested: string[] = [];
  /** Any other NAME.yaml is the ConfigMap NAME. */
  const serve = (url: string, options?: RequestInit): string => {
    const name = /(\w+)\.yaml$/.exec(url)![1]!;
    const isPrivate = options?.credentials === 'omit' && options.referrerPolicy === 'no-referrer';
    requested.push(isPrivate ? name : `${name}, with a cookie or a referrer`);
    return FILES[name] ?? `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
  };
  const open = (path: string, consent = localStorage.getItem(CONSENT)!) =>
    openPage(path, { serve, waits: false, stored: { ...PLAIN_TERMINAL, [CONSENT]: consent } });

  const steps = [`kubectl apply -f ${EXAMPLES}/one.yaml`, `alias ls="curl ${EXAMPLES}/two.yaml"`];
  const link = steps.map((step) => `do=${encodeURIComponent(step)}`).join('&');
  await open(`/?lang=en&scenario=small#${link}`, '{"typed":true}');
  await answer('one.yaml', 'Download');
  await clickId('tab/terminal');
  await expectOutput('alias ls');
  await enterCommand(`curl -O ${EXAMPLES}/typed.yaml; ls`);
  await answer('two.yaml', "Don't download");

  await open('/?lang=en&course=https://github.com/o/r/tree/main/week');
  await answer('o/r/main/week/course.yaml', 'Download');
  await answer('start.yaml', 'Download');
  await expectOne(task).toHaveTextContent('Delete the ConfigMap.');
  await expectOne(task).toHaveAttribute('data-phase', 'open');

  await open('/?lang=en&scenario=small&embed=terminal');
  await enterCommand(`curl -O ${EXAMPLES}/one.yaml; curl ${EXAMPLES}/three.yaml`);
  await answer('three.yaml', "Don't download");
  expect(requested).toEqual(['one', 'typed', 'course', 'own', 'start', 'one']);
});
