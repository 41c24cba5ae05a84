// Defines <kubarium-cluster>. The build emits this file as embed.js, a classic script that other
// origins can load without CORS; it cannot import anything. Styles are set through the CSSOM, which
// a strict Content Security Policy allows.

const script =
  document.currentScript ?? document.querySelector('script[type=module][src$="embed.js"]');

/** The page is in the folder of this script. */
const PAGE = new URL('.', (script as HTMLScriptElement).src);

/** Attributes that are copied to the query. */
const PARAMETERS = [
  'template',
  'lesson',
  'course',
  'experiment',
  'case',
  'values',
  'mode',
  'panel',
  'select',
  'scenario',
  'nodes',
  'seed',
  'pace',
  'start',
  'view',
  'show',
  'subject',
  'services',
  'leg',
  'details',
];

/** A whole experiment file. It goes in the fragment, because servers reject long queries. */
const COMPRESSED = /^\d+\.[\w-]{8,}$/;

/** Line numbers, as Hugo writes them with classes and with inline styles. */
const LINE_NUMBER = '.ln, .lnt, [style*="user-select:none"]';

const DEFAULT_HEIGHT = 600;
/** Bounds the height that a block reports, px. */
const HEIGHT_MAX = 5000;

/** Returns the text of highlighted code: `<br>` ends a line, and line numbers are omitted. */
function codeText(node: Node): string {
  if (node instanceof Text) return node.data;
  if (!(node instanceof Element) || node.matches(LINE_NUMBER)) return '';
  // Docusaurus ends an empty line twice: by a line feed and by <br>.
  if (node.matches('.token-line')) return `${node.textContent.replace('\n', '')}\n`;
  return node.matches('br') ? '\n' : Array.from(node.childNodes, codeText).join('');
}

/** Removes blank lines at both ends and the indentation that all lines have. */
function dedent(text: string): string {
  const indent = Math.min(...(text.match(/^[ \t]*(?=\S)/gm) ?? []).map((spaces) => spaces.length));
  return text
    .split('\n')
    .map((line) => line.slice(indent))
    .join('\n')
    .replace(/^\n+/, '')
    .trimEnd();
}

class ClusterElement extends HTMLElement {
  readonly #frame = document.createElement('iframe');
  readonly #slot = document.createElement('slot');
  readonly #changes = new MutationObserver(() => this.#render());
  /** The frame's address without the theme, which changes without a reload. */
  #address = '';
  /** The height of the block's content, if it has sent one. */
  #content = 0;

  constructor() {
    super();
    this.#frame.loading = 'lazy';
    this.#frame.allow = 'clipboard-write';
    this.#frame.setAttribute('part', 'frame');
    Object.assign(this.#frame.style, {
      display: 'block',
      width: '100%',
      boxSizing: 'border-box',
      border: '1px solid #8886',
      borderRadius: '8px',
      // Converts the inherited text colour to sRGB; the transition reports each change of it.
      color: 'color-mix(in srgb, currentcolor, currentcolor)',
      transition: 'color 1ms',
    });
    this.#frame.addEventListener('transitionend', () => this.#sendTheme());
    this.attachShadow({ mode: 'open' }).append(this.#slot, this.#frame);
  }

  connectedCallback(): void {
    this.#changes.observe(this, {
      attributes: true,
      childList: true,
      characterData: true,
      subtree: true,
    });
    window.addEventListener('message', this.#onMessage);
    this.#render();
  }

  disconnectedCallback(): void {
    this.#changes.disconnect();
    window.removeEventListener('message', this.#onMessage);
  }

  /** The block sends a message when it begins to listen, and its height if that follows its content. */
  readonly #onMessage = (event: MessageEvent<{ kubariumHeight?: unknown } | null>): void => {
    if (event.source !== this.#frame.contentWindow) return;
    const height = event.data?.kubariumHeight;
    if (typeof height !== 'number') return this.#sendTheme();
    if (height > 0) this.#content = Math.min(height, HEIGHT_MAX);
    this.#setHeight();
  };

  #setHeight(): void {
    const fixed = parseInt(this.getAttribute('height') ?? '');
    const withBorder = this.#content && this.#content + 2;
    this.#frame.style.height = `${fixed || withBorder || DEFAULT_HEIGHT}px`;
  }

  /** Light text means a dark page, however the page implements its themes. */
  #theme(): string {
    const [r = 0, g = 0, b = 0] =
      getComputedStyle(this.#frame)
        .color.match(/[\d.]+/g)
        ?.map(Number) ?? [];
    return this.getAttribute('theme') ?? (r + g + b > 1.5 ? 'dark' : 'light');
  }

  #sendTheme(): void {
    // Any origin may read the theme; a frame that has not loaded yet has the host's origin.
    this.#frame.contentWindow?.postMessage({ kubariumTheme: this.#theme() }, '*');
  }

  #waitsForReader(): boolean {
    return this.getAttribute('apply') === 'reader';
  }

  #panels(): string {
    if (this.hasAttribute('experiment')) return 'experiment';
    const usual = this.#waitsForReader() ? 'editor,map' : 'map';
    return this.getAttribute('panels') ?? (this.hasAttribute('lesson') ? 'lesson' : usual);
  }

  #query(): string {
    const query = new URLSearchParams({ embed: this.#panels() });
    for (const name of PARAMETERS)
      if (this.getAttribute(name)) query.set(name, this.getAttribute(name)!);
    if (COMPRESSED.test(query.get('experiment') ?? '')) query.delete('experiment');
    if (this.hasAttribute('paused')) query.set('paused', '1');
    if ((this.getAttribute('figure') ?? '0') !== '0') query.set('figure', '1');
    const height = this.getAttribute('height') ?? (this.#panels() === 'path' ? 'auto' : '');
    if (height === 'auto') query.set('height', 'auto');
    if (this.#waitsForReader() && query.has('template')) {
      query.set('open', query.get('template')!);
      query.delete('template');
    }
    const lang = this.closest('[lang]')?.getAttribute('lang');
    if (lang) query.set('lang', lang.startsWith('ko') ? 'ko' : 'en');
    return query.toString();
  }

  #fragment(): string {
    const steps = new URLSearchParams();
    const experiment = this.getAttribute('experiment') ?? '';
    if (experiment) return COMPRESSED.test(experiment) ? `experiment=${experiment}` : '';
    const blocks = [...this.querySelectorAll('pre, script')];
    for (const block of blocks.length > 0 ? blocks : [this]) {
      const yaml = dedent(codeText(block));
      if (yaml !== '') steps.append(this.#waitsForReader() ? 'open' : 'apply', `${yaml}\n`);
    }
    for (const name of ['do', 'wait'])
      if (this.getAttribute(name)) steps.append(name, this.getAttribute(name)!);
    return [steps.toString(), this.getAttribute('steps')].filter(Boolean).join('&');
  }

  #render(): void {
    const [query, fragment] = [this.#query(), this.#fragment()];
    const showsCode = this.querySelector('pre') && !this.#panels().includes('editor');
    this.#slot.style.display = showsCode ? '' : 'none';
    this.#frame.title = this.getAttribute('label') ?? 'Kubarium';
    if (this.#address !== query + fragment) this.#content = 0;
    this.#setHeight();
    if (this.#address === query + fragment) return this.#sendTheme();
    this.#address = query + fragment;
    // Inserting the frame again loads it without an entry in the host's history.
    const theme = this.#theme();
    this.#frame.remove();
    // An empty fragment names the top of the frame, and browsers scroll the host to it.
    this.#frame.src = `${PAGE.href}?${query}&theme=${theme}${fragment && `#${fragment}`}`;
    this.#slot.after(this.#frame);
  }
}

if (!customElements.get('kubarium-cluster'))
  customElements.define('kubarium-cluster', ClusterElement);
