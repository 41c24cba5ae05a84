import { expect } from '@playwright/test';
import type { Visitor } from './Visitor.ts';

const SUGGESTIONS = '.suggest-widget.visible';

/** Types a Pod as people do: they pause while a word is suggested, and type the spaces of only some lines. */
async function typePod(visitor: Visitor): Promise<void> {
  await visitor.open('lang=en&pace=10&details=0&scenario=small');
  await visitor.click('.editor-text');
  await visitor.sees('.monaco-editor.focused');
  await visitor.selectAll();
  await visitor.type('apiVersion: v');
  await visitor.sees(SUGGESTIONS, /v1/);
  await visitor.type('1\nkind: Po');
  await visitor.sees('.view-lines', /Po/);
  expect(await visitor.call(() => document.querySelectorAll('.view-line').length)).toBe(2);
  await visitor.sees(SUGGESTIONS, /Pod/);
  await visitor.type('d\nmetadata:\nname: typed\n');
  await visitor.tab.press('Backspace');
  await visitor.type('spec:\ncontainers:\n- name: web\n      image: httpd:2.4\n');
  await visitor.click('[data-id="button/apply"]');
  await visitor.sees('[data-id="Pod/default/typed"][aria-label*=Running]');
  // Space does not press the clicked button again.
  for (const label of ['Play', 'Pause']) {
    await visitor.type(' ');
    await visitor.sees(`[data-id="button/play"][aria-label=${label}]`);
  }
}

/** Runs in the page. Returns how often the terminal rewrites its styles when no new font has loaded. */
function countRestyles(): number {
  const changes = new MutationObserver(() => undefined);
  for (const style of document.querySelectorAll('.xterm style'))
    changes.observe(style, { childList: true, characterData: true, subtree: true });
  // Whether Chromium repeats this event by itself depends on its version and its cache.
  document.fonts.dispatchEvent(new Event('loadingdone'));
  changes.takeRecords();
  document.fonts.dispatchEvent(new Event('loadingdone'));
  return changes.takeRecords().length;
}

async function typeCommands(visitor: Visitor): Promise<void> {
  await visitor.click('[data-id="tab/terminal"]');
  await visitor.type('kubectl get pods\n');
  await visitor.sees('.xterm-rows', /typed\s+1\/1\s+Running/);
  await visitor.type('kubectl label pod typed by=hand\n');
  await visitor.sees('.xterm-rows', /pod\/typed\slabeled/);
  await visitor.type('sleep 1d\nnext');
  await visitor.sees('.xterm-rows', /sleep\s1d\s*next/);
  await visitor.tab.press('Control', 'c');
  await visitor.sees('.xterm-rows', /next\^C/);
  expect(await visitor.call(countRestyles)).toBe(0);
}

/** Uses that go key by key. They follow other page loads in the same tab. */
export const BY_HAND = { typePod, typeCommands };
