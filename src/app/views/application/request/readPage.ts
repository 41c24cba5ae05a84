/** What the browser shows of a body. Its markup is never inserted. */
interface PageContent {
  readonly title: string;
  readonly text: string;
  /** The background in the style of its `body`, unchecked. */
  readonly background?: string | undefined;
}

const TAGS = /<(\/?[a-z!][^<>]*)>/gi;
const BACKGROUND = /<body style="background(?:-color)?:([^;"]+)/i;

const ENTITIES: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#34;': '"',
  '&#39;': "'",
};

function plain(html: string): string {
  const text = html.replace(TAGS, ' ').replace(/\s+/g, ' ').trim();
  return text.replace(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? entity);
}

/** Returns the heading, the text and the background of a page. */
export function readPage(body: string): PageContent {
  if (!/<(?:html|body|h1)\b/i.test(body)) return { title: '', text: body.trim() };
  const visible = body.replace(/<(head|style|script)\b[\s\S]*?<\/\1>/gi, '');
  const [heading = ''] = /<h1\b[\s\S]*?<\/h1>/i.exec(visible) ?? [];
  return {
    title: plain(heading),
    text: plain(visible.replace(heading, '')),
    background: BACKGROUND.exec(visible)?.[1]?.trim(),
  };
}
