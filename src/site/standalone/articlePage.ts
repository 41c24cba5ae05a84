// Starts the product in an article's HTML page, once its text is on screen. It cannot import anything.

/** What `tooling/build/articles` takes from `index.html`. */
declare const START: {
  readonly scripts: readonly { readonly src: string; readonly type: string }[];
  readonly lateFiles: string;
};

const html = document.documentElement;

/** Chooses the theme as `readSettings.ts` does for a whole page. */
function wantsDark(): boolean {
  let chosen = new URLSearchParams(location.search).get('theme');
  try {
    chosen ??= localStorage.getItem('kubarium.theme');
  } catch {
    // Site data is blocked.
  }
  return chosen === null ? matchMedia('(prefers-color-scheme: dark)').matches : chosen === 'dark';
}

/** Only a run finds some slides of a step, so the page may have no passage for them. */
function showStep(step: string): void {
  const passage = [step, step.split('.')[0]]
    .map((id) => document.getElementById(`step=${id}`))
    .find(Boolean);
  if (!passage) return;
  passage.closest('details')?.setAttribute('open', '');
  document.querySelector('.passage[aria-current]')?.removeAttribute('aria-current');
  passage.setAttribute('aria-current', 'true');
  passage.scrollIntoView();
}

/** Gives the page the URL with which `index.html` opens the article, and then the scripts of that file. */
function start(step: string | undefined): void {
  const { href, search } = location;
  const given = new URLSearchParams(search);
  const query = new URLSearchParams({
    lecture: html.dataset['lecture']!,
    read: '1',
    lang: given.get('lang') ?? html.lang,
    ...(step && { step }),
  });
  for (const [name, value] of given) if (!query.has(name)) query.append(name, value);
  history.replaceState(history.state, '', `./?${query}`);
  const giveUp = (): void => {
    if (!document.querySelector('[data-static]')) return;
    delete html.dataset['starting'];
    history.replaceState(history.state, '', href);
  };
  const add = (properties: Partial<HTMLScriptElement>): HTMLScriptElement =>
    document.body.appendChild(Object.assign(document.createElement('script'), properties));
  add({ type: 'application/json', id: 'late-files', text: START.lateFiles });
  for (const script of START.scripts) {
    const element = add(script);
    if (script.type === 'module') element.addEventListener('error', giveUp);
  }
  for (const type of ['error', 'unhandledrejection']) window.addEventListener(type, giveUp);
}

html.dataset['theme'] = wantsDark() ? 'dark' : 'light';
html.dataset['starting'] = '';
document.addEventListener('DOMContentLoaded', () => {
  const step = /^#step=([\w.-]+)/.exec(location.hash)?.[1];
  if (step) showStep(step);
  start(step);
});
