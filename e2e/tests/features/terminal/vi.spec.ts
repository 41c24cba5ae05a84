import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

const PAGE = '/?lang=en&seed=1&pace=10&panel=terminal';

test('vi has the keys that candidates use, and the page takes none of them', async ({
  page,
  terminal,
  editor,
}) => {
  const status = page.locator('[data-id="vi/status"]');
  await page.goto(PAGE);
  await terminal.open('vi a.yaml');
  await expect(terminal.message).toHaveText('"a.yaml" [New]');
  await terminal.type('ikind: Pod\nspec:\n<Tab>name: pod\npath: /a/b');
  await expect(terminal.message).toHaveText('-- INSERT --');
  await terminal.type('<Escape>gg/name\nwwcwweb<Escape>');
  await terminal.expectLines('kind: Pod', 'spec:', '  name: web', '  path: /a/b');
  await terminal.type('uyypjdd');
  await terminal.expectLines('kind: Pod', 'spec:', '  name: pod', '  name: pod');
  await terminal.type(
    String.raw`u:%s/pod/x/g` + '\n:%s#/a/b#/c/d#\n' + String.raw`:%s/\/\(c\)/\/\1&/g` + '\n',
  );
  await terminal.expectLines('kind: Pod', 'spec:', '  name: x', '  name: x', '  path: /c/c/d');
  await terminal.type(':set shiftwidth=4 number\n3G0<Control+v>j>GV<');
  await terminal.expectLines(
    'kind: Pod',
    'spec:',
    '      name: x',
    '      name: x',
    'path: /c/c/d',
  );
  await expect(terminal.region.locator('.cm-lineNumbers')).toContainText('12345');
  await terminal.type(':3,4<\n4G:set paste\noa<Escape>:set nopaste noexpandtab\nA<Tab>b<Escape>');
  await terminal.expectLines(
    'kind: Pod',
    'spec:',
    '  name: x',
    '  name: x',
    'a\tb',
    'path: /c/c/d',
  );
  await terminal.type('kdd.gg<Control+v>jI# <Escape>/POD\n');
  await terminal.expectLines('# kind: Pod', '# spec:', '  name: x', 'path: /c/c/d');
  await expect(terminal.message).toHaveText('E486: Pattern not found: POD');

  await terminal.type(' ?<Escape><Control+Enter><Control+z><Control+r>');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await terminal.type(':q\n');
  await expect(terminal.message).toContainText('E37: No write since last change');
  await terminal.type(':w nginx.yaml\n');
  await expect(terminal.message).toContainText('E13: File exists');
  await terminal.type(':w\n');
  await expect(status).not.toContainText('[+]');
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await expect(editor.region).toContainText('path: /c/c/d');
  await terminal.file.focus();
  await terminal.type('<Control+Enter>');
  await expect(editor.answers).toHaveText('');
  await terminal.type('Gdd');
  await terminal.region.getByRole('button', { name: 'New shell' }).click();
  await terminal.region.getByRole('button', { name: 'Shell 1' }).click();
  await expect(status).toContainText('[+]');
  await expect(terminal.region.getByRole('button', { name: 'Close this shell' })).toBeDisabled();
  await terminal.type('<Control+s>');
  await expect(terminal.message).toContainText('"a.yaml" 3L');
  await terminal.type('<F6>');
  await expect(terminal.region.getByRole('button', { name: 'start typing' })).toBeFocused();
  expect((await (await axeFor(page, '.terminal')).analyze()).violations).toEqual([]);
  await terminal.file.focus();
  await terminal.type('dG:q!\n');
  await expect(terminal.line).toBeFocused();
  await terminal.edit('vim +2 a.yaml', 'ddZZ');
  await terminal.edit('vi a.yaml', '2x:x\n');

  await terminal.open('nano a.yaml');
  await terminal.expectLines('kind: Pod', '  name: x');
  await terminal.type('dd<Control+o>\n:q<Control+x>');
  await expect(terminal.message).toContainText('Save the changes?');
  await terminal.type('n');
  await terminal.open('vi a.yaml');
  await terminal.region.getByRole('switch', { name: 'Vim keys' }).click();
  await terminal.type('i');
  await terminal.region.getByRole('button', { name: 'Save', exact: true }).click();
  await terminal.region.getByRole('button', { name: 'discard' }).click();
  await terminal.enter('head -1 a.yaml');
  await expect(terminal.region).toContainText('iddkind: Pod');
});

test('vi warns before it overwrites a change from elsewhere @release', async ({
  page,
  terminal,
}) => {
  await page.goto(PAGE);
  await terminal.open('vi a.yaml');
  await terminal.type('imine<Escape>:w\n');
  await terminal.region.getByRole('button', { name: 'New shell' }).click();
  await terminal.enter('echo theirs > a.yaml; wc -c a.yaml');
  await expect(terminal.region).toContainText('7 a.yaml');
  await terminal.region.getByRole('button', { name: 'Shell 1' }).click();
  await terminal.type(':wq\n');
  await expect(terminal.message).toContainText('The file has changed');
  await terminal.type(':w\n');
  await expect(terminal.message).toContainText('written');
});

test('a refused kubectl edit opens again, in a block on a phone @release', async ({
  page,
  terminal,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('/?lang=en&seed=1&pace=10&embed=terminal');
  await terminal.open('kubectl create deployment web --image=nginx', 'kubectl edit deployment web');
  await terminal.type(':%s/^  replicas: 1/  replicas: -1/\n:wq\n');
  await expect(terminal.file).toContainText('# * spec.replicas: Invalid value: -1');
  await expect(terminal.file).toBeFocused();
  await terminal.type(':%s/replicas: -1/replicas: 2/\n');
  const save = terminal.region.getByRole('button', { name: 'Save to the cluster' });
  await expect(save).toBeInViewport({ ratio: 1 });
  await save.click();
  await expect(terminal.region).toContainText('deployment.apps/web edited');
});

test('an exam names no keys @release', async ({ page, terminal }) => {
  await page.goto('/?lang=en&exam=104');
  await expect(page.locator('[data-id="lesson/condition"]').first()).toBeVisible();
  if (!(await terminal.region.isVisible()))
    await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.open('vi a.yaml');
  await expect(terminal.region.getByRole('switch', { name: 'Vim keys' })).toBeChecked();
  await expect(terminal.region).not.toContainText(':wq');
});

test('vi writes ranges and other files, and neither Present nor a lesson loses its text @release', async ({
  page,
  terminal,
  editor,
}) => {
  const press = (id: string) => page.locator(`[data-id="${id}"]`).click();
  await page.goto(PAGE);
  await terminal.open('vi a.txt');
  await terminal.type('ione\ntwo\nthree<Escape>:1,2w\n');
  await expect(terminal.message).toHaveText('E140: Use ! to write partial buffer');
  await terminal.type(':2,3w b.txt\n:x c.txt\n');
  await expect(terminal.line).toBeFocused();
  await terminal.enter('echo $(cat b.txt) + $(cat c.txt a.txt 2>/dev/null) .');
  await expect(terminal.region).toContainText('two three + one two three .');

  await terminal.open('vi b.txt');
  await terminal.type('Onot saved<Escape>');
  await press('button/present');
  await press('present/screen');
  await page.locator('.present[aria-busy=false]').waitFor();
  await page.keyboard.press('b');
  await expect(page.locator('.present')).toHaveClass(/blank/);
  await page.keyboard.press('b');
  await press('button/leave');
  await terminal.file.focus();
  await terminal.type('Gdd');
  await terminal.expectLines('not saved', 'two');

  await press('button/lessons-page');
  await press('lesson/first-pod');
  await expect(page.locator('[data-id="region/task"]')).toHaveAttribute('data-phase', 'open');
  await expect(editor.region).not.toContainText('b-2.txt');
  await press('lesson/leave');
  await page.getByRole('button', { name: 'Editor', exact: true }).click();
  await press('button/files');
  await press('file/b-2.txt');
  await expect(editor.region).toContainText('not saved');
});

test('Hangul input in normal mode or in a command shows a hint @release', async ({
  page,
  terminal,
}) => {
  await page.goto(PAGE);
  await terminal.open('vi a.yaml');
  await terminal.type('iab<Escape>');
  const browser = await page.context().newCDPSession(page);
  await browser.send('Input.imeSetComposition', { text: 'ㅑ', selectionStart: 1, selectionEnd: 1 });
  await expect(terminal.message).toContainText('Press 한/영');
  await terminal.expectLines('ab');
  await terminal.type('x');
  await terminal.expectLines('a');
  await expect(terminal.message).toHaveText('');
  await terminal.type(':ㅈㅂ\n');
  await expect(terminal.message).toContainText(/^E492: .* ㅈㅂ\s+Hangul input is on/);
});
