import { expect } from '@playwright/test';
import { EditorPanel } from '../../fixtures/EditorPanel.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { TerminalPanel } from '../../fixtures/TerminalPanel.ts';
import { test } from '../../fixtures/test.ts';

const RULE =
  '  - { apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, patch] }';

const BYE = `apiVersion: example.com/v1
kind: Greeting
metadata:
  name: bye
spec:
  text: See you`;

test('a controller runs as a job of the terminal, and then in a Pod', async ({ page }) => {
  await page.goto('/?lang=en&lesson=write-controller');
  const [task, editor] = [new TaskStrip(page), new EditorPanel(page)];
  const terminal = new TerminalPanel(page);
  const browser = page.getByRole('region', { name: 'Browser' });
  async function goOn(): Promise<void> {
    await task.expectPhase('done');
    await task.press('continue');
    await task.expectPhase('open');
  }
  await task.expectPhase('open');
  await terminal.enter(
    "sed -i '8s/$/ | kubectl apply -f -/' greeter/reconcile.sh",
    'bash greeter/reconcile.sh hello',
  );
  await expect(browser).toContainText('Hello');
  await goOn();

  await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.enter(
    "sed -i '12a changes deployments &' greeter/controller.sh",
    'bash greeter/controller.sh &',
  );
  await expect(terminal.region).toContainText('unchanged');
  await terminal.enter('kubectl delete deployment hello');
  await goOn();

  await terminal.enter('kill %1', 'kubectl create configmap greeter --from-file=greeter/');
  await editor.apply.click();
  await goOn();

  await terminal.enter(`echo '${RULE}' >> greeter/role.yaml`);
  await expect(editor.region).toContainText('[apps]');
  await editor.apply.click();
  await goOn();

  await editor.paste(BYE);
  await editor.apply.click();
  await task.expectPhase('done');
  await expect(browser).toContainText('See you');
});
