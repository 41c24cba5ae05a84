// Gives an article's HTML page the URL with which `index.html` opens that article, and then the scripts
// of that file. It cannot import anything.

/** What `tooling/build/articles` takes from `index.html`. */
declare const START: {
  readonly scripts: readonly { readonly src: string; readonly type: string }[];
  readonly lateFiles: string;
};

function articleQuery(): URLSearchParams {
  const { dataset, lang } = document.documentElement;
  const given = new URLSearchParams(location.search);
  const query = new URLSearchParams({
    lecture: dataset['lecture']!,
    read: '1',
    lang: given.get('lang') ?? lang,
    ...(dataset['step'] && { step: dataset['step'] }),
  });
  for (const [name, value] of given) if (!query.has(name)) query.append(name, value);
  return query;
}

function addScript(properties: Partial<HTMLScriptElement>): HTMLScriptElement {
  return document.body.appendChild(Object.assign(document.createElement('script'), properties));
}

function startArticle(): void {
  const { href } = location;
  const giveUp = (): void => {
    if (!document.querySelector('[data-static]')) return;
    delete document.documentElement.dataset['starting'];
    history.replaceState(history.state, '', href);
  };
  history.replaceState(history.state, '', `./?${articleQuery()}`);
  addScript({ type: 'application/json', id: 'late-files', text: START.lateFiles });
  for (const script of START.scripts) {
    const element = addScript(script);
    if (script.type === 'module') element.addEventListener('error', giveUp);
  }
  for (const type of ['error', 'unhandledrejection']) window.addEventListener(type, giveUp);
}

startArticle();
