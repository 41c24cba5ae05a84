// The script of the manual's pages, which `tooling/build/manual` generates.
import { copyText } from '../../app/base/kit/copyText.ts';
import { savesData, storeForOffline } from '../../app/base/kit/offline.ts';
import { embedExperiments } from './embedExperiments.ts';
import { connectOutline } from './outline.ts';
import { connectSearch } from './searchBox.ts';
import { TEXTS } from './texts.ts';
import '../../app/base/kit/tokens.css';
import '../../app/base/kit/fonts.css';
import '../../app/base/kit/hangul.css';
import './frame.css';
import './article.css';
import './searchBox.css';

const COPIED_MS = 2000;

const language = document.documentElement.lang === 'ko' ? 'ko' : 'en';
const texts = TEXTS[language];

function toggleTheme(): void {
  const { dataset } = document.documentElement;
  dataset['theme'] = dataset['theme'] === 'dark' ? 'light' : 'dark';
  try {
    localStorage.setItem('kubarium.theme', dataset['theme']);
  } catch {
    // If site data is blocked, the choice applies only to this page.
  }
}

function connectSidebar(): void {
  const button = document.querySelector<HTMLElement>('.menu-button')!;
  const sidebar = document.querySelector('.sidebar')!;
  const isOpen = (): boolean => button.getAttribute('aria-expanded') === 'true';
  button.addEventListener('click', () => button.setAttribute('aria-expanded', String(!isOpen())));
  window.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !isOpen()) return;
    button.click();
    button.focus();
  });
  const current = sidebar.querySelector<HTMLElement>('[aria-current]');
  if (current && current.offsetTop + current.offsetHeight > sidebar.clientHeight)
    sidebar.scrollTop = current.offsetTop - sidebar.clientHeight / 2;
}

function connectCopyButton(block: Element): void {
  const button = block.querySelector('button')!;
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(block.querySelector('pre')!.textContent.trimEnd());
    button.textContent = isCopied ? texts.copied : texts.notCopied;
    setTimeout(() => (button.textContent = texts.copy), COPIED_MS);
  };
  button.addEventListener('click', () => void copy());
}

document.querySelector('.theme-button')!.addEventListener('click', toggleTheme);
document.querySelectorAll('.code').forEach(connectCopyButton);
connectSidebar();
connectOutline();
embedExperiments();
connectSearch(language);
if (import.meta.env.MODE === 'production' && !savesData())
  window.addEventListener('load', () => storeForOffline('../'));
