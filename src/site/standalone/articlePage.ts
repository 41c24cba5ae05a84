// The only script that the text of an article's HTML page waits for. It cannot import anything.

/** The built `startArticle.ts`, which is too large to delay the text. */
declare const START_SCRIPT: string;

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

html.dataset['theme'] = wantsDark() ? 'dark' : 'light';
html.dataset['starting'] = '';
document.addEventListener('DOMContentLoaded', () => {
  const step = /^#step=([\w.-]+)/.exec(location.hash)?.[1];
  if (step) showStep((html.dataset['step'] = step));
  const script = Object.assign(document.createElement('script'), { src: START_SCRIPT });
  script.addEventListener('error', () => delete html.dataset['starting']);
  document.body.append(script);
});
