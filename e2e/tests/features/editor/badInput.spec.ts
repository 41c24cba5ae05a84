import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const pod = (name: string, more = ''): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: c
    image: nginx:1.27
${more}`;

test.describe('bad input is answered at its line, and the page lives on', () => {
  test('several mistakes at once, and a Pod that fits nowhere', async ({
    page,
    editor,
    cluster,
  }) => {
    await page.goto('/?lang=en&seed=1&pace=10');
    const yaml = pod('Web_1', '    ports:\n    - containerPort: 99999\n');
    await editor.paste(yaml.replace('spec:', 'spec:\n  restartPolicy: Sometimes'));
    await expect(editor.diagnostics).toHaveText([/^Line 4 .*2 more.*Use web-1/]);
    await page.keyboard.press('F8');
    await page.keyboard.press('F8');
    await expect(editor.diagnostics).toHaveText([/^Line 6 .*must be one of/]);
    await editor.apply.click();
    await expect(editor.region).toContainText('1 object rejected');
    await editor.diagnostics.getByRole('button', { name: '2 more' }).click();
    await editor.diagnostics.getByRole('button', { name: 'Original message' }).first().click();
    await expect(editor.diagnostics).toHaveText([
      /^Line 4 .*The Pod "Web_1" is invalid: metadata\.name: Invalid value: "Web_1": a lowercase/,
      /^Line 6 /,
      /^Line 11 .*between 1 and 65535/,
    ]);

    await editor.paste(pod('huge', '    resources: { requests: { cpu: "400" } }\n'));
    await editor.apply.click();
    await cluster.pod('default/huge', 'Pending').getByRole('button').first().click();
    await expect(page.getByRole('region', { name: 'Inspector' })).toContainText(
      /0\/\d nodes are available: .*3 Insufficient cpu/,
    );
  });

  test('five hundred documents get an answer @release', async ({ page, editor }) => {
    await page.goto('/?lang=en&seed=1&pace=1');
    const many = Array.from(
      { length: 500 },
      (_, i) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: c${i} }\n`,
    );
    await editor.paste(many.join('---\n'));
    await editor.apply.click();
    await expect(editor.answers).toContainText('configmap/c499 created', { timeout: 60_000 });
  });
});
