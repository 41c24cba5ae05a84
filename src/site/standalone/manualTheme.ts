// Gives a page of the manual the product's theme before the first paint. It cannot import anything.

function chosenTheme(): string | null {
  try {
    return localStorage.getItem('kubarium.theme');
  } catch {
    return null;
  }
}

function applyTheme(): void {
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  document.documentElement.dataset['theme'] = chosenTheme() ?? system;
}

applyTheme();
// The theme may change in another tab, or while this page waits in the browser's history.
for (const event of ['storage', 'pageshow']) window.addEventListener(event, applyTheme);
