import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test.use({
  userAgent: 'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/111.0.0.0',
});

/** Runs in the page. Sends the events of 한 on macOS, then those of 글 on iPadOS. */
function typeAsApple(field: HTMLElement): void {
  const options = { bubbles: true, composed: true, cancelable: true };
  const input = (inputType: string, data: string | null = null) =>
    field.dispatchEvent(new InputEvent('input', { ...options, inputType, data }));
  const press = (key: string, keyCode: number) =>
    field.dispatchEvent(new KeyboardEvent('keydown', { ...options, key, keyCode }));
  for (const [i, syllable] of ['ㅎ', '하', '한'].entries()) {
    input(i === 0 ? 'insertText' : 'insertReplacementText', syllable);
    press('ㅎㅏㄴ'[i]!, 229);
  }
  for (const [i, syllable] of ['ㄱ', '그', '글'].entries()) {
    press('ㄱㅡㄹ'[i]!, 82);
    if (i > 0) input('deleteContentBackward');
    input('insertText', syllable);
  }
}

test("Windows gets line feeds, an old browser ssh, and Apple's input Hangul @release", async ({
  page,
  editor,
}) => {
  await page.addInitScript(() => Reflect.deleteProperty(AbortSignal, 'any'));
  await page.goto('/?lang=en&seed=1&pace=10');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const line = terminal.getByRole('textbox', { name: 'Command line' });
  const enter = async (text: string): Promise<void> => {
    await line.pressSequentially(text);
    await line.press('Enter');
  };
  await enter('touch a.sh');
  await editor.region.getByRole('button', { name: 'a.sh', exact: true }).click();
  await editor.paste('x\ny');
  await expect(editor.region).toContainText(/x.*y/);
  await enter('echo bytes=$(wc -c < a.sh)');
  await expect(terminal).toContainText('bytes=3');

  await line.pressSequentially('echo ');
  await line.evaluate(typeAsApple);
  await enter(' | sed s/^/typed:/');
  await expect(terminal).toContainText('typed:한글');

  await enter('ssh worker-1');
  await expect(terminal).toContainText('root@worker-1');
  await enter('echo on-$(hostname)');
  await expect(terminal).toContainText('on-worker-1');
});
