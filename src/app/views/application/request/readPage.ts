/** A control of a form. One that is `hidden` is sent but not shown. */
export interface Field {
  readonly is:
    | 'line'
    | 'lines'
    | 'password'
    | 'hidden'
    | 'checkbox'
    | 'radio'
    | 'select'
    | 'submit';
  readonly name: string;
  readonly value: string;
  /** A button's text, or the placeholder of any other. */
  readonly label: string;
  readonly isChecked?: boolean;
  readonly options?: readonly { readonly value: string; readonly label: string }[];
}

/** A piece of a line. A text with an `href` is a link. */
export type Part = { readonly is: 'text'; readonly text: string; readonly href?: string } | Field;

/** A heading or a paragraph. */
export interface Line {
  readonly is: 'title' | 'heading' | 'paragraph' | 'footer';
  readonly parts: readonly Part[];
}

/** A form with its lines. */
export interface Form {
  readonly is: 'form';
  readonly action: string;
  readonly isPost: boolean;
  readonly lines: readonly Line[];
}

/** What the browser shows of a page. It holds only text, so the page's markup is never inserted. */
interface PageContent {
  readonly blocks: readonly (Line | Form)[];
  /** The background in the style of its `body`, unchecked. */
  readonly background?: string | undefined;
}

type Attributes = ReadonlyMap<string, string>;

const IS_HTML = /<(?:html|body|h1)\b|^\s*<(?:!doctype|h[2-6]|p|a|div|ul|form|main)[\s>]/i;
const UNSEEN =
  /<!--[\s\S]*?(?:-->|$)|<(head|title|style|script|template)\b[\s\S]*?(?:<\/\1\s*>|$)/gi;

/** A tag, with the content of an element that is one control. */
const TAG =
  /<(?:(textarea|select|button)\b((?:"[^"]*"|'[^']*'|[^<>"'])*)>([\s\S]*?)<\/\1\s*>|(\/?[a-z!][a-z\d]*)\b((?:"[^"]*"|'[^']*'|[^<>"'])*)>)/gi;
const ATTRIBUTE = /([\w-]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S*)))?/g;
const OPTION = /<option\b([^<>]*)>([^<]*)/gi;
const BACKGROUND = /<body style="background(?:-color)?:([^;"]+)/i;

const ENDS_LINE =
  /^\/?(?:h\d|p|div|br|hr|li|[uod]l|d[dt]|tr|table|pre|form|main|nav|section|article|header|footer|blockquote)$/;

const ENTITIES = new Map(
  Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: '\u00A0', copy: '©' }),
);
const CODE_POINT_MAX = 0x10_ffff;

function decoded(html: string): string {
  return html.replace(/&(?:#(\d+|x[\da-f]+)|(\w+));/gi, (entity, number?: string, name = '') => {
    const code = Number(`0${number}`);
    return code <= CODE_POINT_MAX ? String.fromCodePoint(code) : (ENTITIES.get(name) ?? entity);
  });
}

const oneLine = (html: string): string => decoded(html.replace(/\s+/g, ' '));

function attributesIn(source: string): Attributes {
  const pairs = [...source.matchAll(ATTRIBUTE)].map(
    ([, name, double, single, bare]) =>
      [name!.toLowerCase(), decoded(double ?? single ?? bare ?? '')] as const,
  );
  return new Map(pairs.toReversed());
}

function selectOf(field: Omit<Field, 'is'>, content: string): Field {
  const options = [...content.matchAll(OPTION)].map(([, source, text]) => {
    const [attributes, label] = [attributesIn(source!), oneLine(text!).trim()];
    return { value: attributes.get('value') ?? label, label, isChosen: attributes.has('selected') };
  });
  const chosen = options.find(({ isChosen }) => isChosen) ?? options[0];
  return { ...field, is: 'select', options, value: chosen?.value ?? '' };
}

/** Returns undefined for a control that needs a script or a file, or is disabled. */
function fieldOf(tag: string, attributes: Attributes, content: string): Field | undefined {
  const [name = '', value, label = ''] = ['name', 'value', 'placeholder'].map((key) =>
    attributes.get(key),
  );
  const field = { name, value: value ?? '', label };
  const type = attributes.get('type')?.toLowerCase() ?? '';
  if (attributes.has('disabled') || /^(?:button|reset|file|image)$/.test(type)) return undefined;
  if (tag === 'textarea') return { ...field, is: 'lines', value: decoded(content) };
  if (tag === 'select') return selectOf(field, content);
  if (tag === 'button')
    return { ...field, is: 'submit', label: oneLine(content.replace(/<[^<>]*>/g, '')).trim() };
  if (type === 'submit') return { ...field, is: type, label: field.value };
  if (type === 'checkbox' || type === 'radio')
    return { ...field, is: type, value: value ?? 'on', isChecked: attributes.has('checked') };
  return { ...field, is: type === 'hidden' || type === 'password' ? type : 'line' };
}

/** Collects the lines and forms of a page from its texts and tags. */
class PageReader {
  readonly blocks: (Line | Form)[] = [];
  /** The lines of the open form. */
  #form: Line[] | undefined;
  #parts: Part[] = [];
  #kind: Line['is'] = 'paragraph';
  #href: string | undefined;

  addText(html: string): void {
    const [text, href, last] = [oneLine(html), this.#href, this.#parts.at(-1)];
    if (last?.is === 'text' && last.href === href)
      this.#parts.splice(-1, 1, { ...last, text: (last.text + text).replace(/ +/g, ' ') });
    else if (text.trim() !== '')
      this.#parts.push({ is: 'text', text, ...(href !== undefined && { href }) });
    else if (last && text !== '') this.#parts.push({ is: 'text', text });
  }

  addTag(tag: string, attributes: Attributes, content = ''): void {
    if (ENDS_LINE.test(tag)) this.endLine();
    if (/^h\d$/.test(tag)) this.#kind = tag === 'h1' ? 'title' : 'heading';
    else if (tag === 'footer') this.#kind = tag;
    else if (/^\/(?:h\d|footer)$/.test(tag)) this.#kind = 'paragraph';
    else if (/^\/?a$/.test(tag)) this.#href = attributes.get('href');
    else if (/^t[dh]$/.test(tag)) this.addText(' ');
    else if (tag === '/form') this.#form = undefined;
    else if (tag === 'form') this.#beginForm(attributes);
    else if (/^(?:input|textarea|select|button)$/.test(tag)) {
      const field = this.#form && fieldOf(tag, attributes, content);
      if (field) this.#parts.push(field);
    }
  }

  endLine(): void {
    const parts = this.#parts.map((part, n, { length }) => {
      if (part.is !== 'text') return part;
      const text = n === 0 ? part.text.trimStart() : part.text;
      return { ...part, text: n === length - 1 ? text.trimEnd() : text };
    });
    if (parts.length > 0) (this.#form ?? this.blocks).push({ is: this.#kind, parts });
    this.#parts = [];
  }

  #beginForm(attributes: Attributes): void {
    this.#form = [];
    this.blocks.push({
      is: 'form',
      action: attributes.get('action') ?? '',
      isPost: attributes.get('method')?.toLowerCase() === 'post',
      lines: this.#form,
    });
  }
}

/** Returns the text, links, forms and background of a page; undefined for a body that is not HTML. */
export function readPage(body: string): PageContent | undefined {
  if (!IS_HTML.test(body)) return undefined;
  const visible = body.replace(UNSEEN, '');
  const reader = new PageReader();
  let end = 0;
  for (const match of visible.matchAll(TAG)) {
    const [whole, control, own, content, tag, attributes] = match;
    reader.addText(visible.slice(end, match.index));
    reader.addTag((control ?? tag)!.toLowerCase(), attributesIn((own ?? attributes)!), content);
    end = match.index + whole.length;
  }
  reader.addText(visible.slice(end));
  reader.endLine();
  return { blocks: reader.blocks, background: BACKGROUND.exec(visible)?.[1]?.trim() };
}
